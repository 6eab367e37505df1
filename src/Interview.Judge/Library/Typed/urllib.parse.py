# Splits and resolves URLs, following RFC 3986, sections 3 and 5.

from collections.abc import Iterable
from typing import NamedTuple


def _hostname(parts: "SplitResult | ParseResult") -> str | None:
    host = parts.netloc.rpartition("@")[2].lower()
    return (host[1:].partition("]")[0] if host.startswith("[") else host.partition(":")[0]) or None


class DefragResult(NamedTuple):
    url: str
    fragment: str


class SplitResult(NamedTuple):
    scheme: str
    netloc: str
    path: str
    query: str
    fragment: str
    hostname = property(_hostname)

    def geturl(self) -> str:
        return urlunsplit(self)


class ParseResult(NamedTuple):
    scheme: str
    netloc: str
    path: str
    params: str
    query: str
    fragment: str
    hostname = property(_hostname)

    def geturl(self) -> str:
        return urlunparse(self)


def urldefrag(url: str) -> DefragResult:
    address, _, fragment = url.partition("#")
    return DefragResult(address, fragment)


def urlsplit(url: str) -> SplitResult:
    url, fragment = urldefrag(url)
    url, _, query = url.partition("?")
    scheme, colon, rest = url.partition(":")
    if not (colon and scheme[:1].isalpha() and all(letter.isalnum() or letter in "+-." for letter in scheme)):
        scheme = ""
        rest = url
    if not rest.startswith("//"):
        return SplitResult(scheme.lower(), "", rest, query, fragment)
    netloc, slash, path = rest[2:].partition("/")
    return SplitResult(scheme.lower(), netloc, slash + path, query, fragment)


def urlparse(url: str) -> ParseResult:
    scheme, netloc, path, query, fragment = urlsplit(url)
    folder, slash, last = path.rpartition("/")
    name, _, params = last.partition(";")
    return ParseResult(scheme, netloc, folder + slash + name, params, query, fragment)


def urlunsplit(components: Iterable[str]) -> str:
    scheme, netloc, path, query, fragment = (part or "" for part in components)
    if netloc:
        path = "//" + netloc + (path and "/" + path.removeprefix("/"))
    return (scheme and scheme + ":") + path + (query and "?" + query) + (fragment and "#" + fragment)


def urlunparse(components: Iterable[str]) -> str:
    scheme, netloc, path, params, query, fragment = components
    return urlunsplit((scheme, netloc, f"{path};{params}" if params else path, query, fragment))


def urljoin(base: str, url: str) -> str:
    if not base or not url:
        return base or url
    origin = urlsplit(base)
    scheme, netloc, path, query, fragment = urlsplit(url)
    if scheme not in ("", origin.scheme):
        return url
    if not netloc and path:
        path = _resolve(origin.path, path)
    elif not netloc:
        path = origin.path
        query = query or origin.query
    return urlunsplit((origin.scheme, netloc or origin.netloc, path, query, fragment))


def _resolve(base: str, path: str) -> str:
    segments = [] if path.startswith("/") else base.split("/")[:-1]
    for segment in path.split("/"):
        if segment == "..":
            segments = segments[:-1]
        elif segment != ".":
            segments.append(segment)
    if path.rpartition("/")[2] in (".", ".."):
        segments.append("")
    return "/".join(segments) or "/"
