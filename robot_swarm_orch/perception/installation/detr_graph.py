# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Builds the ONNX model of DETR with a ResNet-50 from its published weights.

Hugging Face has them only for PyTorch, and an export would need that and `transformers`: several
gigabytes. The graph has the inputs and outputs of such an export, for one image of any size.
"""

import json
from math import pi
from typing import Any, Dict, List, Sequence

import numpy as np
import onnx

_BLOCKS = (3, 4, 6, 3)
_LAYERS, _HEADS, _WIDTH = 6, 8, 256
_BACKBONE = 'model.backbone.conv_encoder.model'


def _tensors(data: bytes) -> Dict[str, np.ndarray]:
    """Return the float tensors of a safetensors file."""
    start = 8 + int.from_bytes(data[:8], 'little')
    return {name: np.frombuffer(data, '<f4', int(np.prod(one['shape'])),
                                start + one['data_offsets'][0]).reshape(one['shape'])
            for name, one in json.loads(data[8:start]).items() if one.get('dtype') == 'F32'}


class _Graph:
    """Each method adds nodes, and returns the name of their result."""

    def __init__(self, weights: Dict[str, np.ndarray]):
        self.weights = weights
        self.nodes: List[onnx.NodeProto] = []
        self.constants: List[onnx.TensorProto] = []

    def add(self, operator: str, *inputs: Any, **attributes: Any) -> str:
        """Add one node; an input that is no name is a constant."""
        names = []
        for one in inputs:
            if not isinstance(one, str):
                value, one = np.asarray(one), f'constant{len(self.constants)}'
                self.constants.append(onnx.numpy_helper.from_array(
                    value.astype(np.float32 if value.dtype.kind == 'f' else np.int64), one))
            names.append(one)
        result = f'value{len(self.nodes)}'
        self.nodes.append(onnx.helper.make_node(operator, names, [result], **attributes))
        return result

    def convolution(self, x: str, name: str, norm: str, stride: int = 1) -> str:
        """Add a convolution with its batch normalization folded in."""
        kernel = self.weights[f'{name}.weight']
        gain, shift, mean, variance = (self.weights[f'{norm}.{part}'] for part in (
            'weight', 'bias', 'running_mean', 'running_var'))
        gain = gain / np.sqrt(variance + 1e-5)
        return self.add('Conv', x, kernel * gain[:, None, None, None], shift - mean * gain,
                        strides=[stride] * 2, pads=[kernel.shape[2] // 2] * 4)

    def backbone(self, x: str) -> str:
        x = self.add('Relu', self.convolution(x, f'{_BACKBONE}.conv1', f'{_BACKBONE}.bn1', 2))
        x = self.add('MaxPool', x, kernel_shape=[3, 3], strides=[2, 2], pads=[1] * 4)
        for stage, blocks in enumerate(_BLOCKS, 1):
            for block in range(blocks):
                name, stride = f'{_BACKBONE}.layer{stage}.{block}', 1 + (stage > 1 and not block)
                y = x
                for step in (1, 2, 3):
                    y = self.convolution(y if step == 1 else self.add('Relu', y),
                                         f'{name}.conv{step}', f'{name}.bn{step}',
                                         stride if step == 2 else 1)
                if not block:
                    x = self.convolution(x, f'{name}.downsample.0', f'{name}.downsample.1', stride)
                x = self.add('Relu', self.add('Add', x, y))
        return x

    def sequence(self, planes: str) -> str:
        """Turn [1, channels, rows, columns] into [1, cells, channels]."""
        return self.add('Transpose', self.add('Reshape', planes, [1, _WIDTH, -1]), perm=[0, 2, 1])

    def positions(self, planes: str) -> str:
        """Add the sine encoding of each cell's row and column, as shares of the image."""
        shape, half = self.add('Shape', planes), _WIDTH // 2
        ones = self.add('ConstantOfShape', self.add('Div', shape, [1, _WIDTH, 1, 1]),
                        value=onnx.numpy_helper.from_array(np.ones(1, np.float32)))
        index = np.arange(half).reshape(1, -1, 1, 1)
        waves = []
        for axis in (2, 3):
            share = self.add('Div', self.add('CumSum', ones, axis),
                             self.add('ReduceSum', ones, [axis]))
            angle = self.add('Mul', share, 2.0 * pi / 10_000.0 ** (index // 2 * 2 / half))
            waves.append(self.add('Sin', self.add('Add', angle, index % 2 * 0.5 * pi)))
        return self.sequence(self.add('Concat', *waves, axis=1))

    def linear(self, x: str, name: str) -> str:
        return self.add('Add', self.add('MatMul', x, self.weights[f'{name}.weight'].T),
                        self.weights[f'{name}.bias'])

    def perceptron(self, x: str, names: Sequence[str]) -> str:
        for name in names[:-1]:
            x = self.add('Relu', self.linear(x, name))
        return self.linear(x, names[-1])

    def norm(self, x: str, name: str) -> str:
        return self.add('LayerNormalization', x, self.weights[f'{name}.weight'],
                        self.weights[f'{name}.bias'])

    def attend(self, x: str, name: str, queries: str, keys: str, values: str) -> str:
        """Add multi-head attention to x, and normalize."""
        query, key, value = (
            self.add('Transpose', self.add('Reshape', self.linear(one, f'{name}.{part}_proj'),
                                           [1, -1, _HEADS, _WIDTH // _HEADS]), perm=order)
            for one, part, order in ((queries, 'q', [0, 2, 1, 3]), (keys, 'k', [0, 2, 3, 1]),
                                     (values, 'v', [0, 2, 1, 3])))
        shares = self.add('Softmax', self.add(
            'MatMul', self.add('Mul', query, (_WIDTH // _HEADS) ** -0.5), key))
        mixed = self.add('Reshape', self.add('Transpose', self.add('MatMul', shares, value),
                                             perm=[0, 2, 1, 3]), [1, -1, _WIDTH])
        return self.norm(self.add('Add', x, self.linear(mixed, f'{name}.out_proj')),
                         f'{name}_layer_norm')

    def layers(self, part: str, x: str, places: str, memory: Sequence[str] = ()) -> str:
        """Add the encoder, or the decoder with the keys and values of the encoded image."""
        for layer in range(_LAYERS):
            name, placed = f'model.{part}.layers.{layer}', self.add('Add', x, places)
            x = self.attend(x, f'{name}.self_attn', placed, placed, x)
            if memory:
                x = self.attend(x, f'{name}.encoder_attn', self.add('Add', x, places), *memory)
            x = self.norm(self.add('Add', x, self.perceptron(x, (f'{name}.fc1', f'{name}.fc2'))),
                          f'{name}.final_layer_norm')
        return x


def detr_to_onnx(safetensors: bytes) -> bytes:
    """Return the model with the weights of facebook/detr-resnet-50."""
    graph = _Graph(_tensors(safetensors))
    add, weights = graph.add, graph.weights
    planes = add('Conv', graph.backbone('pixel_values'), weights['model.input_projection.weight'],
                 weights['model.input_projection.bias'])
    places = graph.positions(planes)
    image = graph.layers('encoder', graph.sequence(planes), places)
    queries = weights['model.query_position_embeddings.weight'][None]
    found = graph.norm(graph.layers(
        'decoder', add('Identity', np.zeros_like(queries)), add('Identity', queries),
        (add('Add', image, places), image)), 'model.decoder.layernorm')
    outputs = {'logits': graph.linear(found, 'class_labels_classifier'), 'pred_boxes': add(
        'Sigmoid', graph.perceptron(found, [f'bbox_predictor.layers.{n}' for n in range(3)]))}
    make, floats = onnx.helper, onnx.TensorProto.FLOAT
    model = make.make_model(make.make_graph(
        [*graph.nodes, *(make.make_node('Identity', [value], [name])
                         for name, value in outputs.items())], 'detr',
        [make.make_tensor_value_info('pixel_values', floats, [1, 3, 'height', 'width'])],
        [make.make_tensor_value_info(name, floats, [1, queries.shape[1], None])
         for name in outputs], graph.constants),
        opset_imports=[make.make_opsetid('', 17)], ir_version=8)
    return bytes(model.SerializeToString())
