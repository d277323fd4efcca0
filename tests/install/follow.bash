# shellcheck shell=bash
# follow HEADING: runs the sh blocks of that section of the manual page in $page, as they stand.
follow() {
  local commands
  commands=$(awk -v wanted="$1" '
    /^```/ { fenced = !fenced; shell = $0 == "```sh"; next }
    !fenced && sub(/^#+ /, "") { heading = $0 }
    fenced && shell && heading == wanted' "${page:?}")
  [ -n "$commands" ]
  eval "$commands"
}
