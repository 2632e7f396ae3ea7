# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Gives a virtual vehicle one deviation at a time, by editing what it sends and accepts."""

import json


def edit(vehicle, rejects=None, **editors):
    """
    Change a virtual vehicle; return the list of the orders that it will receive.

    rejects: returns the error type with which it rejects an order, if it does. editors: change a
    message in place, by its topic.
    """
    hear, tell, orders = vehicle.hear, vehicle.tell, []

    def checked(topic, payload):
        if topic.endswith('/order'):
            orders.append(order := json.loads(payload))
            if kind := rejects and rejects(order):
                vehicle.error_list.entries = [{
                    'errorType': kind, 'errorLevel': 'WARNING', 'errorReferences': [
                        {'referenceKey': 'orderId', 'referenceValue': order['orderId']}]}]
                return
        hear(topic, payload)

    def edited(letter):
        message = json.loads(letter.payload)
        editors.get(letter.topic.rpartition('/')[2], id)(message)
        return letter._replace(payload=json.dumps(message).encode())

    vehicle.hear = checked
    vehicle.tell = lambda *when: [edited(letter) for letter in tell(*when)]
    return orders


def string_limits(**limits):
    """Return an editor that sets limits of a 2.x factsheet."""
    return lambda sheet: sheet['protocolLimits']['maxStringLens'].update(limits)


def without_action_types(state):
    """Leave out the optional `actionType`."""
    for action in state['actionStates']:
        action.pop('actionType', None)
