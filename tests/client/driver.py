"""Makes one call of the Python client for each line of JSON, and prints its result as driver.ts does.

With --async it uses AsyncTekil. Calls with the same settings share a client.
"""
import asyncio
import functools
import json
import re
import sys

import tekil


@functools.cache
def client_of(url, api_key, waitSeconds, timeoutSeconds):
    kind = tekil.AsyncTekil if "--async" in sys.argv else tekil.Tekil
    return kind(url, api_key, wait_seconds=waitSeconds, timeout_seconds=timeoutSeconds)


async def complete(result):
    return [item async for item in result] if hasattr(result, "__aiter__") else await result


def call(url, api_key, options, name, arguments):
    if name == "verifyWebhook":
        return tekil.verify_webhook(*arguments[:2], arguments[2].encode())
    result = getattr(client_of(url, api_key, **options), re.sub("([A-Z])", r"_\1", name).lower())(*arguments)
    if "--async" in sys.argv:
        result = asyncio.run(complete(result))
    if isinstance(result, tekil.PaymentResult):
        outcome = type(result).__name__
        fields = {field.replace("_url", "Url"): value for field, value in vars(result).items()}
        return {"outcome": outcome[0].lower() + outcome[1:], **fields}
    return list(result) if name in ("list", "events") else result


for line in sys.stdin:
    try:
        printed = call(*json.loads(line))
    except tekil.TekilError as error:
        printed = {"thrown": "TekilError", "problem": error.response.problem if error.response else ""}
    except tekil.InvalidWebhook:
        printed = {"thrown": "InvalidWebhook"}
    except ValueError:
        printed = {"thrown": "InvalidArgument"}
    print(json.dumps(printed), flush=True)
