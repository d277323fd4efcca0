"""Makes one call of the Python client for each line of JSON, and prints its result as driver.ts does."""
import json
import re
import sys

import tekil


def call(url, api_key, options, name, arguments):
    if name == "verifyWebhook":
        return tekil.verify_webhook(*arguments[:2], arguments[2].encode())
    client = tekil.Tekil(url, api_key, wait_seconds=options["waitSeconds"], timeout_seconds=options["timeoutSeconds"])
    result = getattr(client, re.sub("([A-Z])", r"_\1", name).lower())(*arguments)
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
