"""Reads and writes values with PyYAML, python-dotenv and json. parser.ts describes the protocol."""
import base64
import io
import json
import logging
import math
import sys

import dotenv
import yaml

logging.disable()
yaml.SafeLoader.add_multi_constructor('!', lambda loader, _, node: loader.construct_mapping(node, deep=True))


def key(value):
    # Encoding fails for the halves of a surrogate pair, which JSON would join.
    return value.encode().decode() if isinstance(value, str) else f'(not text) {value}'


def plain(value):
    if isinstance(value, dict):
        return {key(name): plain(item) for name, item in value.items()}
    if isinstance(value, bytes):
        return {'base64': base64.b64encode(value).decode()}
    if isinstance(value, list):
        return [plain(item) for item in value]
    return value if value is None or isinstance(value, (int, float)) and math.isfinite(value) else key(value)


commands = {
    'readYaml': lambda text: plain(list(yaml.safe_load_all(text))),
    'readEnv': lambda text: dotenv.dotenv_values(stream=io.StringIO(text), interpolate=False),
    'readJson': json.loads,
    'writeYaml': lambda text: yaml.safe_dump({'k': text}, width=20),
    'writeJson': lambda text: json.dumps({'k': text}),
}
for line in sys.stdin:
    command, text = line.split(' ')
    try:
        reply = {'value': commands[command](base64.b64decode(text).decode())}
    except (yaml.YAMLError, ValueError) as error:
        reply = {'error': str(error)}
    print(json.dumps(reply), flush=True)
