"""Check which ballots of an exported decision were cast by proxy: the log names the proxy of each. Pure."""

import json
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

PROXIES = "proxies.json"
CASTING = frozenset(
    {f"{kind}.{done}" for kind in ("ballot", "marks", "sealed_ballot") for done in ("cast", "replaced")}
)


def proxy_faults(
    files: Mapping[str, bytes], folder: str, vote_id: object, logged: Sequence[Mapping[str, Any]]
) -> Iterator[str]:
    """What does not hold between ``proxies.json`` and the last entry of each elector; older bundles have none."""
    if folder + PROXIES not in files:
        return
    last: dict[str, int | None] = {}
    for entry in logged:
        if entry["action"] in CASTING and entry["object"] == ["vote", str(vote_id)]:
            after = entry["with"]["after"]
            last[after["elector"]] = after.get("proxy")
    told = {each["elector"]: each["proxy"] for each in json.loads(files[folder + PROXIES])["proxies"]}
    if told != {elector: proxy for elector, proxy in last.items() if proxy is not None}:
        yield f"{folder}{PROXIES}: its ballots are not those that the log says were cast by proxy."
