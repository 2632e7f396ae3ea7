# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Compares a vehicle's factsheet with what the site and the fleet need of it.

This is known as soon as the factsheet is, so before the vehicle's first order. A condition of the
kind `setup` keeps all orders from it. The others name what it does less well.
"""

from typing import Iterator

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.integrations.vda5050.conditions import Condition, envelope_advice
from robot_swarm_orch.integrations.vda5050.factsheet import Factsheet
from robot_swarm_orch.integrations.vda5050.identifiers import DIGITS_MIN
from robot_swarm_orch.integrations.vda5050.load_parameters import LOAD_TYPE
from robot_swarm_orch.integrations.vda5050.message_writer import MessageWriter
from robot_swarm_orch.integrations.vda5050.navigation.headings import ORIENTATION, unsupported
from robot_swarm_orch.integrations.vda5050.session import Session
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import LoadAction, LoadRequest

_ROUNDING_M = 0.001  # factsheets give sizes in millimeters


def compare(robot: str, site: Site, config: RobotConfig, session: Session,
            writer: MessageWriter) -> Iterator[Condition]:
    """Yield what a vehicle lacks."""
    sheet = session.sheet
    for text in (*_size(robot, site, config, sheet), *_headings(robot, site, session),
                 *_messages(site, sheet, writer), *_required_actions(session)):
        yield Condition(2, text, 'setup')
    for text in (*_optional_actions(session), *_reporting(session)):
        yield Condition(1, text)


def _size(robot: str, site: Site, config: RobotConfig, sheet: Factsheet) -> Iterator[str]:
    if sheet.radius_m > config.footprint_radius_m + _ROUNDING_M:
        yield (f'extends {sheet.radius_m:.2f} m from its center, more than footprint_radius_m '
               f'{config.footprint_radius_m:.2f}: it gets no orders' + envelope_advice(sheet))
    polygon = site.polygon_of(robot)
    if sheet.outline and polygon is not None and not polygon.covers(sheet.outline):
        yield ('does not fit the footprint of its robot type, by its factsheet: enlarge that '
               'polygon in the site file, or give it another type' + envelope_advice(sheet))


def _headings(robot: str, site: Site, session: Session) -> Iterator[str]:
    lacking, sheet = '', session.sheet
    if site.polygon_of(robot) and not sheet.takes(ORIENTATION):
        lacking = ORIENTATION
    elif site.driving:
        lacking = unsupported(site.driving_of(robot), sheet)
    if lacking and not session.options.always_send_headings:
        yield (f'cannot keep the headings of this site: its factsheet does not list {lacking}; '
               'if it does obey that, set always_send_headings in the vehicles file')


def _messages(site: Site, sheet: Factsheet, writer: MessageWriter) -> Iterator[str]:
    """Yield why no order can be written within the factsheet's limits."""
    digits = max(DIGITS_MIN, len(str(site.node_count + 2)))
    if sheet.id_length < digits:
        yield (f'takes ids of {sheet.id_length:g} characters, and the fleet needs {digits}: ask '
               'its maker to raise that limit of the factsheet')
    if not writer.fits_an_edge(sheet):
        yield ('cannot take an order with one edge: ask its maker to raise the message length '
               'or order.nodes in its factsheet')
    if unknown := writer.fields.unknown(sheet):
        yield (f'requires {", ".join(unknown)}, which the fleet does not know: set a value under '
               'order_fields in the vehicles file')


def _required_actions(session: Session) -> Iterator[str]:
    sheet, parameters = session.sheet, session.loads.parameters
    if sheet.omits('cancelOrder'):
        yield ('cannot give up an order, because its factsheet lacks the instant action '
               'cancelOrder: ask its maker to add it')
    for action in (LoadAction.PICK, LoadAction.DROP):
        if why_unfit := parameters.why_unfit(LoadRequest('', action, place='any'), sheet):
            yield f'gets no orders, because {why_unfit}'


def _optional_actions(session: Session) -> Iterator[str]:
    sheet, parameters = session.sheet, session.loads.parameters
    if sheet.omits('startPause'):
        yield 'has no startPause in its factsheet: the fleet stops it by canceling its order'
    handling = [session.options.action(action) for action in (LoadAction.PICK, LoadAction.DROP)]
    lacking = [kind for kind in handling if sheet.actions and kind not in sheet.actions]
    if lacking and sheet.load_positions:
        yield (f'cannot move loads, because its factsheet lacks {" and ".join(lacking)}: if it '
               'has other names for that, set `actions` in the vehicles file')
    for action in (LoadAction.DOCK, LoadAction.CHARGE):
        if why_unfit := parameters.why_unfit(LoadRequest('', action, place='any'), sheet):
            yield f'cannot {action.name.lower()}, because {why_unfit}'
    if len(sheet.load_types) > 1 and not parameters.is_given(LOAD_TYPE):
        yield (f'has several load types, of which the fleet assumes {sheet.load_types[0]}: set '
               f'{LOAD_TYPE} under `parameters` in the vehicles file')


def _reporting(session: Session) -> Iterator[str]:
    sheet, timeout_s = session.sheet, session.options.state_old_s
    cannot_be_asked = sheet.omits('stateRequest') or sheet.state_interval_s >= timeout_s
    if cannot_be_asked and sheet.report_interval_s >= timeout_s:
        yield (f'is paused whenever its position is older than state_old_s ({timeout_s:g} s), '
               'and by its factsheet it cannot be asked that often: let it publish visualization '
               'messages')
