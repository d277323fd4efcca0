# shellcheck shell=bash
# What Tekil needs from the system. packaging/setup installs the packages, or on an unknown system runs the probes.

# group | Debian packages | name | probe. A row without a probe is not checked on an unknown system.
requirements() {
  grep -E "^($1)\|" <<'TABLE'
build|g++|GCC 12 or later|has_compiler
build|cmake|CMake 3.25 or later|has_cmake
build|ninja-build|Ninja|has_program ninja
build|ccache|ccache|has_program ccache
build|pkg-config|pkg-config|has_program pkg-config
build|python3|Python 3|has_program python3
build|qt6-base-dev libqt6opengl6-dev libgl1-mesa-dev|Qt 6.4 or later, with headers|has_library Qt6Widgets 6.4
build|qt6-charts-dev|Qt Charts, with headers|has_library Qt6Charts 6.4
build|qt6-tools-dev qt6-tools-dev-tools qt6-l10n-tools|Qt Linguist tools|has_qt_file QT_INSTALL_LIBS cmake/Qt6LinguistTools
build|libqt6sql6-psql|Qt's PostgreSQL driver|has_qt_file QT_INSTALL_PLUGINS sqldrivers/libqsqlpsql.so
build|libboost-json-dev|Boost 1.81 or later, with Boost.JSON|has_boost
build|postgresql|PostgreSQL 15 or later, in /usr/lib/postgresql or with its bin directory in TEKIL_PG_BIN|has_postgres
build|libpq-dev|libpq, with headers|has_library libpq 15
build|libspdlog-dev|spdlog, with headers|has_library spdlog
build|libssl-dev|OpenSSL 3, with headers|has_library openssl 3
build|libcli11-dev|CLI11|has_library CLI11
build|libtomlplusplus-dev|toml++|has_library tomlplusplus
build|zlib1g-dev|zlib, with headers|has_library zlib
build|libzip-dev|libzip, with headers|has_library libzip
build|prometheus-cpp-dev|prometheus-cpp, with headers|has_library prometheus-cpp-core
build|libcurl4-openssl-dev|libcurl 7.87 or later, with headers|has_library libcurl 7.87
build|libhiredis-dev|hiredis, with headers|has_library hiredis
build|librabbitmq-dev|rabbitmq-c, with headers|has_library librabbitmq
build|libsodium-dev|libsodium, with headers|has_library libsodium
build|mold git curl ca-certificates tzdata locales fonts-lato fonts-hack qt6-translations-l10n||
package|debhelper|debhelper|has_program dh
package|python3-setuptools python3-wheel|setuptools 61 or later and wheel, for /usr/bin/python3|has_python_module setuptools wheel
package|nodejs node-typescript|TypeScript 4.8 or later|has_program tsc
check|postgresql-plpgsql-check|plpgsql_check, for that PostgreSQL|has_plpgsql_check
check|spin|Spin|has_program spin
check|xvfb|Xvfb|has_program Xvfb
check|openssl|the openssl command|has_program openssl
check|procps|procps|has_program pgrep
check|redis-server|Redis|has_program redis-server
check|rabbitmq-server|RabbitMQ, in /usr/lib/rabbitmq|has_program /usr/lib/rabbitmq/bin/rabbitmq-server
check|pgbouncer|PgBouncer|has_program pgbouncer
check|hledger|hledger|has_program hledger
check|poppler-utils|Poppler's tools|has_program pdftotext
check|locales|the locale tr_TR.UTF-8|has_turkish_locale
cluster|patroni python3-etcd|Patroni, with etcd support|has_program patroni
cluster|etcd-server|etcd|has_program etcd
cluster|haproxy|HAProxy|has_program haproxy
cluster|rabbitmq-server|RabbitMQ, in /usr/lib/rabbitmq|has_program /usr/lib/rabbitmq/bin/rabbitmq-server
cluster|xvfb xdotool|Xvfb and xdotool|has_program Xvfb xdotool
backup|pgbackrest|pgBackRest|has_program pgbackrest
peers|wrk nodejs npm|wrk, and Node.js 18.18 or later with npm|has_program wrk node npm
ci|clang-19 libclang-rt-19-dev|Clang 19, with libFuzzer|has_program clang++-19
ci|clang-format-19 clang-tidy-22|clang-format 19 and clang-tidy 22|has_program clang-format-19 clang-tidy-22
ci|shellcheck flake8 mypy|ShellCheck, flake8 and mypy|has_program shellcheck flake8 mypy
ci|nodejs npm|Node.js 18.18 or later, with npm|has_program node npm
ci|python3-pip|pip, for /usr/bin/python3|has_python_module pip
ci|chromium chromium-driver python3-selenium|Chromium, its driver and Selenium for Python|has_program chromium chromedriver
ci|appstream desktop-file-utils systemd man-db lintian debootstrap||
TABLE
}

# required_packages GROUPS: one Debian package a line. GROUPS is a pattern such as 'build|check'.
required_packages() {
  requirements "$1" | cut -d'|' -f2 | tr ' ' '\n' | sort -u
}

# absent_requirements GROUPS: one line for each requirement whose probe fails.
absent_requirements() {
  local packages name probe
  while IFS='|' read -r _ packages name probe; do
    $probe </dev/null >/dev/null 2>&1 || echo "  $name [$packages]"
  done < <(requirements "$1")
}

has_program() {
  local program
  for program; do PATH=$PATH:/usr/sbin command -v "$program" || return; done
}

has_python_module() {
  local module
  for module; do /usr/bin/python3 -c "import $module" || return; done
}

has_library() {
  pkg-config --atleast-version="${2:-0}" "$1"
}

has_cmake() {
  has_program cmake && printf '%s\n' 'cmake version 3.25' "$(cmake --version | sed -n 1p)" | sort --check --version-sort
}

# preprocesses LINE…
preprocesses() {
  printf '%s\n' "$@" | "${CXX:-c++}" -std=c++20 -E -x c++ -
}

has_compiler() {
  preprocesses '#include <version>' '#if _GLIBCXX_RELEASE < 12' '#error' '#endif'
}

has_boost() {
  preprocesses '#include <boost/version.hpp>' '#if BOOST_VERSION < 108100 || !__has_include(<boost/json.hpp>)' '#error' '#endif'
}

# has_qt_file LOCATION PATH
has_qt_file() {
  [ -e "$(qmake6 -query "$1")/$2" ]
}

has_postgres() {
  local bin
  for bin in ${TEKIL_PG_BIN:+"$TEKIL_PG_BIN"} /usr/lib/postgresql/*/bin; do
    [[ $("$bin/initdb" --version) =~ \)\ ([0-9]+) ]] && [ "${BASH_REMATCH[1]}" -ge 15 ] && return
  done
  return 1
}

has_plpgsql_check() {
  local bin
  for bin in ${TEKIL_PG_BIN:+"$TEKIL_PG_BIN"} /usr/lib/postgresql/*/bin; do
    [ -e "$("$bin/pg_config" --sharedir)/extension/plpgsql_check.control" ] && return
  done
  return 1
}

has_turkish_locale() {
  [[ $(locale -a) = *tr_TR.@(utf8|UTF-8)* ]]
}
