class JSONDecodeError(ValueError):
    pass


@atomic
def dumps(value, *, sort_keys=False, separators=None, default=None, indent=None, ensure_ascii=True):
    # The text is always on one line.
    separators = (", ", ": ") if separators is None else separators

    def written(item):
        item = item.value if vm_has(item, "_as_primitive") and not isinstance(item, tuple) else item
        if item is None or isinstance(item, (bool, int, float)):
            text = repr(item).replace("inf", "Infinity")
            return {"None": "null", "True": "true", "False": "false", "nan": "NaN"}.get(text, text)
        if isinstance(item, str):
            return '"' + "".join([_escaped(character, ensure_ascii) for character in item]) + '"'
        if isinstance(item, dict):
            keys = sorted(item) if sort_keys else item
            return "{" + separators[0].join([name(key) + separators[1] + written(item[key]) for key in keys]) + "}"
        if isinstance(item, (list, tuple)):
            return "[" + separators[0].join([written(part) for part in item]) + "]"
        if default:
            return written(default(item))
        raise TypeError(f"Object of type {type(item).__name__} is not JSON serializable")

    def name(key):
        text = written(key)
        if text[0] in "[{":
            raise TypeError(f"keys must be str, int, float, bool or None, not {type(key).__name__}")
        return text if text[0] == '"' else f'"{text}"'

    return written(value)


_PLAIN, _LETTERS = '"\\\b\f\n\r\t/', '"\\bfnrt/'


def _escaped(character, only_ascii):
    if character in _PLAIN[:-1]:
        return "\\" + _LETTERS[_PLAIN.index(character)]
    return f"\\u{ord(character):04x}" if character < " " or only_ascii and "~" < character <= "\uffff" else character


@atomic
def loads(text):
    text = text.decode() if isinstance(text, bytes) else text
    if not isinstance(text, str):
        raise TypeError(f"the JSON object must be str, not {type(text).__name__}")
    try:
        value, rest = _value(text.strip())
    except (IndexError, ValueError):
        raise JSONDecodeError("Expecting value")
    if rest:
        raise JSONDecodeError("Extra data")
    return value


def _value(text):
    """The value that a text begins with, and the rest of the text."""
    if text[0] == '"':
        return _string(text)
    if text[0] in "[{":
        items, closing, rest = [], "]" if text[0] == "[" else "}", text[1:].lstrip()
        while rest[0] != closing:
            item, rest = _value(_behind(",", rest) if items else rest)
            if closing == "}":
                value, rest = _value(_behind(":", rest))
                item = item, value
            items.append(item)
        return dict(items) if closing == "}" else items, rest[1:].lstrip()
    rest = text.lstrip("+-.0123456789EINaefilnrstuy")
    word = text[:len(text) - len(rest)]
    if word in ("null", "true", "false"):
        return {"null": None, "true": True, "false": False}[word], rest.lstrip()
    return int(word) if word.lstrip("-").isdigit() else float(word), rest.lstrip()


def _behind(mark, text):
    if text[0] != mark:
        raise ValueError()
    return text[1:].lstrip()


def _string(text):
    value, at = "", 1
    while text[at] != '"':
        if text[at] != "\\":
            value, at = value + text[at], at + 1
        elif text[at + 1] == "u":
            value, at = value + chr(int(text[at + 2:at + 6], 16)), at + 6
        else:
            value, at = value + _PLAIN[_LETTERS.index(text[at + 1])], at + 2
    return value, text[at + 1:].lstrip()
