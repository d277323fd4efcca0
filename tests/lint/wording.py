"""Every console string is translated and uses the glossary's terms."""
import re
from xml.etree import ElementTree

from tree import exists, finish, read

TURKISH = "resources/translations/tekil_tr.ts"
# Phrases that resources/translations/README.md has a standard term for, and that have no other use in the console.
RETIRED = re.compile(r"\b(give[ns]? back|gave back|hand(ed)? over|take(n| it)? back|kept aside"
                     r"|deciders?|two people|dual approval|the books"
                     r"|what follows|unclean end|shelved?|süzge[cç]\w*|karar veren|üye iş yeri)\b", re.IGNORECASE)


def placeholders(text: str) -> set:
    return set(re.findall(r"%L?[1-9]", text))


def text_problems() -> list:
    problems = []
    for message in ElementTree.fromstring(read(TURKISH)).iter("message") if exists(TURKISH) else []:
        source = message.findtext("source", "")
        turkish = "".join(text for element in message.iter("translation") for text in element.itertext()).strip()
        if not turkish or message.find("translation[@type='unfinished']") is not None:
            problems.append((TURKISH, 1, "translation", "no Turkish for: " + source))
        elif placeholders(turkish) != placeholders(source):
            problems.append((TURKISH, 1, "translation", "the Turkish has other placeholders than: " + source))
        if retired := RETIRED.search(source + "\n" + turkish):
            problems.append((TURKISH, 1, "glossary", "use the glossary's term for “%s” in: %s" % (retired[0], source)))
    return problems


finish(text_problems())
