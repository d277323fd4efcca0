# What cmake --install copies. The components server, console and remote become the packages tekil-server, tekil and tekil-remote.
include(GNUInstallDirs)
if("$CACHE{CMAKE_INSTALL_DOCDIR}" STREQUAL "")
  set(CMAKE_INSTALL_DOCDIR "${CMAKE_INSTALL_DATAROOTDIR}/doc/tekil-server")
endif()

set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME server)
# Not share/tekil: under the prefix ~/.local, that is the default workspace.
set(tekil_data "${CMAKE_INSTALL_DATADIR}/tekil-server")
install(TARGETS tekild tekil-bank)
install(FILES packaging/man/tekild.1 packaging/man/tekil-bank.1 DESTINATION "${CMAKE_INSTALL_MANDIR}/man1")
install(FILES packaging/systemd/sysusers.conf DESTINATION lib/sysusers.d RENAME tekil.conf)
install(FILES sql/bootstrap/roles.sql resources/openapi.json resources/provider-openapi.json packaging/prometheus/tekil.rules.yml DESTINATION "${tekil_data}")
install(PROGRAMS packaging/install-postgres DESTINATION "${tekil_data}")
# An error message names this script by its place relative to the programs, also in a build that is not installed.
configure_file(packaging/install-postgres share/tekil-server/install-postgres COPYONLY)
install(DIRECTORY packaging/backup DESTINATION "${tekil_data}" USE_SOURCE_PERMISSIONS)
install(DIRECTORY packaging/cluster DESTINATION "${tekil_data}" USE_SOURCE_PERMISSIONS OPTIONAL
  PATTERN __pycache__ EXCLUDE PATTERN README.md EXCLUDE)

# The README, and every file that its links lead to. They keep their places in the source tree, so that the links work.
set(unread README.md)
set(documents README.md)
while(unread)
  list(POP_FRONT unread document)
  cmake_path(GET document PARENT_PATH folder)
  install(FILES "${document}" DESTINATION "${CMAKE_INSTALL_DOCDIR}/${folder}")
  if(document MATCHES "\\.md$")
    file(READ "${PROJECT_SOURCE_DIR}/${document}" text)
    string(REPLACE "](" "@link@" text "${text}") # a bracket would join the items of a list
    string(REGEX MATCHALL "@link@[^)#]+" links "${text}")
    list(FILTER links EXCLUDE REGEX ":")
    list(TRANSFORM links REPLACE "@link@" "")
    foreach(link IN LISTS links)
      cmake_path(APPEND folder "${link}" OUTPUT_VARIABLE target)
      cmake_path(NORMAL_PATH target)
      if(NOT target IN_LIST documents AND EXISTS "${PROJECT_SOURCE_DIR}/${target}")
        list(APPEND documents "${target}")
        list(APPEND unread "${target}")
      endif()
    endforeach()
  endif()
endwhile()
install(DIRECTORY docs TYPE DOC)
# The example shop imports the Python client from here.
install(DIRECTORY packaging/clients/python/tekil DESTINATION "${CMAKE_INSTALL_DOCDIR}/packaging/clients/python"
  PATTERN __pycache__ EXCLUDE PATTERN py.typed EXCLUDE)
install(FILES packaging/clients/LICENSE DESTINATION "${CMAKE_INSTALL_DOCDIR}/packaging/clients")
install(DIRECTORY resources/help resources/settlement DESTINATION "${CMAKE_INSTALL_DOCDIR}/resources" PATTERN schema27 EXCLUDE)

install(CODE "
  set(bindir [[${CMAKE_INSTALL_BINDIR}]])
  set(docdir [[${CMAKE_INSTALL_DOCDIR}]])
  set(sysconfdir [[${CMAKE_INSTALL_SYSCONFDIR}]])
  include([[${CMAKE_CURRENT_LIST_DIR}/install_service.cmake]])")

if(TEKIL_UI)
  set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME console)
  install(TARGETS tekil)
  install(FILES packaging/man/tekil.1 DESTINATION "${CMAKE_INSTALL_MANDIR}/man1")
  install(FILES packaging/desktop/tekil.desktop DESTINATION "${CMAKE_INSTALL_DATADIR}/applications")
  install(FILES packaging/desktop/tekil.svg DESTINATION "${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps")
  install(FILES packaging/desktop/local.tekil.console.metainfo.xml DESTINATION "${CMAKE_INSTALL_DATADIR}/metainfo")
endif()

# The package tekil-remote. Its files name Debian's paths, so a plain cmake --install leaves them out.
set(remote COMPONENT remote EXCLUDE_FROM_ALL)
install(PROGRAMS packaging/remote/session DESTINATION share/tekil-remote ${remote})
install(FILES packaging/remote/openbox.xml packaging/remote/options DESTINATION share/tekil-remote ${remote})
install(FILES packaging/remote/sysusers.conf DESTINATION lib/sysusers.d RENAME tekil-remote.conf ${remote})
foreach(unit xrdp.service xrdp-sesman.service)
  install(FILES packaging/remote/${unit}.conf DESTINATION lib/systemd/system/${unit}.d RENAME tekil-remote.conf ${remote})
endforeach()
install(FILES packaging/remote/console.conf packaging/remote/sesman.ini packaging/remote/xrdp.ini
  packaging/remote/keyboard/xrdp_keyboard.ini DESTINATION /etc/tekil/remote ${remote})
install(FILES packaging/remote/keyboard/km-0000041f.ini packaging/remote/keyboard/km-0001041f.ini DESTINATION /etc/xrdp ${remote})
# This package has no other page of the manual, so the links to those become text.
file(READ docs/remote-desktop.md text)
string(REGEX REPLACE "\\[([^]]*)\\]\\(([a-z-]+\\.md)[^)]*\\)" "\\1 (`\\2` in the package `tekil-server`)" text "${text}")
file(WRITE "${PROJECT_BINARY_DIR}/remote-desktop.md" "${text}")
install(FILES "${PROJECT_BINARY_DIR}/remote-desktop.md" DESTINATION share/doc/tekil-remote ${remote})
