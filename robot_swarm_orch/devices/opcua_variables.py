# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads and writes the variables of a PLC during one OPC UA session."""

from typing import Dict, Iterable, List, Optional, Union
from urllib.parse import unquote

from asyncua import Client, ua
from robot_swarm_orch.devices.plc_devices import Unusable

Values = Dict[str, Union[int, str]]
"""By the node's name in the device table: its value, or the text that says why it has none."""

_NODES_PER_READ = 100  # below the limits of small PLCs
_SERVER_STATE = ua.NodeId.from_string(f'i={ua.ObjectIds.Server_ServerStatus_State}')
_ADVICE = {
    'BadNodeIdUnknown': 'check the device table, and that the PLC exposes the variable',
    'BadNotReadable': 'make the variable readable on the PLC',
    'BadNotWritable': 'make the variable writable on the PLC',
    'BadUserAccessDenied': 'give the user access to the variable on the PLC',
    'BadTypeMismatch': 'the variable must be a Boolean or an integer'}


class NotRunning(Exception):
    """The server answers, but says that it is not in operation."""


class Variables:
    """Some variables of a server, by their names in the device table."""

    def __init__(self, client: Client, nodes: Iterable[str], namespace: str = ''):
        """Take a client with a session. namespace: the URI for nodes that name none."""
        self._client, self._nodes, self._namespace = client, tuple(nodes), namespace
        self._ids: Dict[str, ua.NodeId] = {}
        self._unresolved: Values = dict.fromkeys(self._nodes, '')
        self._types: Dict[str, ua.VariantType] = {}

    async def read(self) -> Values:
        """
        Return the present values; raises NotRunning, or the error of the session.

        Timestamps are ignored: that of a constant value is old, and a PLC's clock may be wrong.
        """
        if self._unresolved:  # a runtime may add a namespace only when it has loaded its program
            self._resolve(await self._client.get_namespace_array())
        ids = [_SERVER_STATE, *self._ids.values()]
        results: List[ua.DataValue] = []
        for first in range(0, len(ids), _NODES_PER_READ):
            results += await self._client.uaclient.read(ua.ReadParameters(
                MaxAge=0,  # not from the cache of a gateway
                NodesToRead=[ua.ReadValueId(NodeId=one, AttributeId=ua.AttributeIds.Value)
                             for one in ids[first:first + _NODES_PER_READ]]))
        state = _content(results[0])
        if state != ua.ServerState.Running:
            names: Dict[object, str] = {one.value: one.name for one in ua.ServerState}
            raise NotRunning(f'the OPC UA server is in the state {names.get(state, state)}')
        return {**self._unresolved, **{node: self._value(node, result) for node, result
                                       in zip(self._ids, results[1:], strict=True)}}

    async def write(self, node: str, is_set: bool) -> None:
        """Set a variable to true or false, or to 1 or 0 if it is an integer; raises Unusable."""
        if node in self._unresolved:
            raise Unusable(self._unresolved[node])
        kind = self._types.get(node, ua.VariantType.Boolean)
        # PLCs convert no types, and reject a value that comes with a status or a timestamp.
        value = ua.DataValue(
            ua.Variant(is_set if kind == ua.VariantType.Boolean else int(is_set), kind), None)
        status, = await self._client.uaclient.write(ua.WriteParameters(NodesToWrite=[
            ua.WriteValue(NodeId=self._ids[node], AttributeId=ua.AttributeIds.Value,
                          Value=value)]))
        if not status.is_good():
            raise Unusable(f'{node} cannot be written: {_explained(status)}')

    def _resolve(self, namespaces: List[str]) -> None:
        """Find the index of each namespace URI; it may differ from that of the last session."""
        for node in tuple(self._unresolved):
            uri, identifier = self._namespace, node
            if node.startswith('nsu='):
                uri, _, identifier = node.removeprefix('nsu=').partition(';')
                uri = uri if uri in namespaces else unquote(uri)
            if node.startswith('ns=') or not uri:
                self._ids[node] = ua.NodeId.from_string(node)
            elif uri in namespaces:
                self._ids[node] = ua.NodeId.from_string(f'ns={namespaces.index(uri)};{identifier}')
            else:
                self._unresolved[node] = (f'the OPC UA server has no namespace {uri}, only '
                                          f'{", ".join(map(str, namespaces))}')
                continue
            del self._unresolved[node]

    def _value(self, node: str, result: ua.DataValue) -> Union[int, str]:
        """Return a value of good quality, or else what is wrong with it."""
        content = _content(result)
        if result.Value is not None and isinstance(content, int):
            self._types[node] = result.Value.VariantType
        if result.StatusCode is not None and not result.StatusCode.is_good():
            return f'{node} has no valid value: {_explained(result.StatusCode)}'
        if not isinstance(content, int):
            return f'{node} must be a Boolean or an integer, not {type(content).__name__}'
        return content


def _content(result: ua.DataValue) -> Optional[object]:
    return None if result.Value is None else result.Value.Value


def _explained(status: ua.StatusCode) -> str:
    name = ua.StatusCode(ua.UInt32(status.value & 0xFFFF0000)).name  # the rest are flags
    return f'{name}; {_ADVICE[name]}' if name in _ADVICE else name
