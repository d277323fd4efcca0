"""Follows docs/first-payment.md with its own commands, on free ports, and buys from the example shop in Chromium.

TEKIL_BIN names the programs. With TEKIL_SCREENS, screenshots are saved in that folder.
"""
import json
import os
import re
import shlex
import socket
import subprocess
import sys
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from http.client import HTTPConnection
from pathlib import Path
from urllib.parse import urlsplit

from selenium import webdriver
from selenium.common.exceptions import WebDriverException
from selenium.webdriver.chrome.service import Service
from selenium.webdriver.common.by import By
from selenium.webdriver.support.ui import WebDriverWait

ROOT = Path(__file__).resolve().parents[2]
BIN = Path(os.environ.get("TEKIL_BIN", ROOT / "build/release/bin"))
WAIT_SECONDS = 120
PAID, FAILED = "Thank you, your order is paid.", "The payment failed."


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as server:
        return server.getsockname()[1]


def request(method, url, body=None, headers=None):
    parts = urlsplit(url)
    connection = HTTPConnection(parts.netloc, timeout=WAIT_SECONDS)
    try:
        connection.request(method, parts.path, body, {"Content-Type": "application/json", **(headers or {})})
        response = connection.getresponse()
        return response.status, response.read(), response.headers
    finally:
        connection.close()


class FirstPayment(unittest.TestCase):
    @classmethod
    def start(cls, command, **options):
        """Returns the program's first line, which says that it is ready."""
        process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=cls.log, text=True, **options)
        for cleanup in (process.stdout.close, process.wait, process.terminate):
            cls.addClassCleanup(cleanup)
        line = process.stdout.readline()
        assert line, f"{command} did not start: {Path(cls.log.name).read_text()}"
        return line

    @classmethod
    def setUpClass(cls):
        cls.folder = cls.enterClassContext(tempfile.TemporaryDirectory())
        os.chmod(cls.folder, 0o755)
        cls.log = cls.enterClassContext(open(f"{cls.folder}/log", "w"))
        guide = (ROOT / "docs/first-payment.md").read_text().replace("\\\n", " ")
        guide = guide.replace("/var/tmp/tea", f"{cls.folder}/tea")
        shop_port = free_port()
        guide = guide.replace(":8000", f":{shop_port}")
        cls.shop = f"http://127.0.0.1:{shop_port}"

        def commands(pattern):
            return [[BIN / words[0], *words[1:]] for words in map(shlex.split, re.findall(pattern, guide, re.M))]

        servers = [[re.sub(r":\d+$", ":0", str(word)) for word in command]
                   for command in commands(r"^(?:tekil-bank|tekild run) .*")]
        bank, engine = (json.loads(cls.start(server)) for server in servers)
        cls.bank, cls.engine, cls.admin = bank["http"], engine["http"], engine["admin"]
        guide = guide.replace("http://127.0.0.1:9000", cls.bank)
        printed = {}
        for command in commands(r"^tekild admin .*"):
            printed.update(json.loads(subprocess.check_output([*command, "--json"])))
        cls.authorization = {"Authorization": f"Bearer {printed['apiKey']}"}
        cls.start([sys.executable, "-S", ROOT / "docs/examples/shop.py"],
                  env={"TEKIL_URL": cls.engine, "PORT": str(shop_port), "TEKIL_API_KEY": printed["apiKey"],
                       "TEKIL_WEBHOOK_SECRET": printed["secret"]})

        options = webdriver.ChromeOptions()
        for argument in ("--headless=new", "--no-sandbox", "--disable-dev-shm-usage", "--no-proxy-server",
                         "--window-size=900,700", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"):
            options.add_argument(argument)
        options.ignore_local_proxy_environment_variables()
        cls.browser = webdriver.Chrome(service=Service("/usr/bin/chromedriver"), options=options)
        cls.addClassCleanup(cls.browser.quit)

    def until(self, condition):
        return WebDriverWait(self.browser, WAIT_SECONDS, 0.1, [WebDriverException]).until(lambda _: condition())

    def find(self, element_id):
        return self.until(lambda: self.browser.find_element(By.ID, element_id))

    def press(self, *button_ids):
        for button_id in button_ids:
            button = self.find(button_id)
            if folder := os.environ.get("TEKIL_SCREENS"):
                self.browser.save_screenshot(f"{folder}/{self._testMethodName}-{button_id}.png")
            button.click()

    def result(self):
        return self.until(lambda: self.browser.find_element(By.ID, "result").text)

    def buy(self):
        """Returns the payment page's URL."""
        self.until(lambda: self.browser.get(self.shop) or self.browser.find_element(By.ID, "buy"))
        self.press("buy")
        self.find("approve")
        return self.browser.current_url

    def test_a_customer_passes_3d_secure(self):
        self.buy()
        self.assertIn("149.90", self.browser.page_source)
        self.press("secure", "pass")
        self.assertEqual(self.result(), PAID)

    def test_a_declined_card_fails_the_order(self):
        self.buy()
        self.press("decline")
        self.assertEqual(self.result(), FAILED)

    def test_two_tabs_pay_once(self):
        page = self.buy()
        first = self.browser.current_window_handle
        self.browser.switch_to.new_window("tab")
        self.browser.get(page)
        self.press("approve")
        self.until(lambda: self.browser.current_url.startswith(self.shop))
        order = self.browser.current_url
        self.browser.close()
        self.browser.switch_to.window(first)
        self.press("approve")
        self.until(lambda: not self.browser.find_elements(By.ID, "approve"))
        self.browser.get(order)
        self.assertEqual(self.result(), PAID)
        ledger = json.loads(request("GET", f"http://{urlsplit(page).netloc}/ledger")[1])
        self.assertEqual([charge["merchantReference"] for charge in ledger["charges"]].count(order[-36:]), 1)

    def test_a_double_click_gets_the_same_page_twice(self):
        order = "00000000-0000-4000-8000-000000000002"
        rule = {"when": {"merchantReference": order}, "do": "capture", "hold": "after"}
        request("POST", f"{self.bank}/script", json.dumps({"rules": [rule]}))
        with ThreadPoolExecutor() as pool:
            clicks = [pool.submit(request, "POST", f"{self.shop}/orders/{order}") for _ in range(2)]
            self.until(lambda: re.search(rb'"409"} [1-9]', request("GET", f"{self.admin}/metrics")[1]))
            request("POST", f"{self.bank}/script", "{}")
            request("POST", f"{self.bank}/release")
        first, second = ((status, headers["Location"]) for status, _, headers in (click.result() for click in clicks))
        self.assertEqual(first, second)
        self.assertTrue(first[1].startswith(self.bank), first)

    def test_neither_the_return_nor_a_forged_webhook_pays(self):
        order = "00000000-0000-4000-8000-000000000001"
        self.assertEqual(request("POST", f"{self.shop}/orders/{order}")[0], 303)
        forged = json.dumps({"type": "payment.completed", "data": {"invoiceId": order}})
        headers = {"webhook-id": "1", "webhook-timestamp": "1", "webhook-signature": "v1,AAAA"}
        self.assertEqual(request("POST", f"{self.shop}/webhook", forged, headers)[0], 400)
        self.assertIn(b"Confirming", request("GET", f"{self.shop}/orders/{order}")[1])

    def test_merchant_text_stays_text(self):
        invoice = "<img id=planted src=x>\"'&amp;"
        body = {"invoiceId": invoice, "amount": 1, "currency": "TRY", "checkout": {"returnUrl": f"{self.shop}/\"><b>"}}
        _, page, _ = request("POST", f"{self.engine}/payments", json.dumps(body),
                             {**self.authorization, "Idempotency-Key": "markup"})
        self.browser.get(json.loads(page)["redirectUrl"])
        self.assertIn(invoice, self.browser.find_element(By.TAG_NAME, "body").text)
        self.assertEqual(self.browser.find_elements(By.CSS_SELECTOR, "#planted, b"), [])


if __name__ == "__main__":
    unittest.main()
