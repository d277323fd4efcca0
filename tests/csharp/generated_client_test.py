"""Runs the manual's C# section against a real engine, and then Checks.cs. tests/csharp/run starts this."""
import json
import os
import re
import subprocess
import sys
from pathlib import Path

from harness import Request, Site, send


def main(manual: Path) -> None:
    section = manual.read_text().partition("### C#")[2].partition("\n## ")[0]
    blocks = dict(re.findall(r"^```(\w+)\n(.*?)^```", section, re.M | re.S))
    with Site() as site:
        site.start()
        key = site.tekild("admin merchant add --name shop --provider bank")["apiKey"]
        for words in "refunds --on", "withdrawals --on", "set --events on":
            site.tekild(f"admin merchant {words} --name shop")
        environment = os.environ | {"TEKIL_URL": site.url, "TEKIL_API_KEY": key}

        def run(command: str) -> str:
            done = subprocess.run(command, shell=True, env=environment, stdout=subprocess.PIPE, text=True)
            assert done.returncode == 0, f"{command}\n{done.stdout}"
            return done.stdout

        headers = {"Authorization": f"Bearer {key}", "Content-Type": "application/json", "Idempotency-Key": "number"}
        body = {"invoiceId": 45982, "amount": 1.5, "currency": "TRY", "paymentMethod": {"token": "tok_visa"}}
        assert send(site.url, Request("POST", "/payments", json.dumps(body), headers)).status == 201

        run(blocks["sh"])
        Path("Program.cs").write_text(blocks["csharp"].replace("\nnamespace ", "await Checks.Run(client);\nnamespace "))
        run("dotnet build --disable-build-servers --output out")
        printed = run("dotnet out/Shop.dll")
        paid = json.loads(send(site.url, Request("GET", "/payments?invoiceId=7", None, headers)).body)["payments"]
        assert printed == f"Completed: {paid[0]['operationId']}\nEvery check passed.\n", printed
        site.tekild("verify")
    print(printed, end="")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
