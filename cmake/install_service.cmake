# Writes the systemd unit and its configuration. They name absolute paths, which --prefix decides only at install time.
get_filename_component(prefix "${CMAKE_INSTALL_PREFIX}/" ABSOLUTE)
if(prefix STREQUAL "/usr")
  cmake_path(ABSOLUTE_PATH sysconfdir BASE_DIRECTORY "/")
endif()
foreach(directory bindir docdir sysconfdir)
  cmake_path(ABSOLUTE_PATH ${directory} BASE_DIRECTORY "${prefix}")
endforeach()
set(confdir "${sysconfdir}/tekil")

macro(tekil_install_template name destination)
  message(STATUS "Installing: $ENV{DESTDIR}${destination}/${name}")
  configure_file("${CMAKE_CURRENT_LIST_DIR}/../packaging/systemd/${name}.in" "$ENV{DESTDIR}${destination}/${name}"
    @ONLY NO_SOURCE_PERMISSIONS)
  list(APPEND CMAKE_INSTALL_MANIFEST_FILES "${destination}/${name}")
endmacro()

tekil_install_template(tekild.service "${prefix}/lib/systemd/system")
if(EXISTS "$ENV{DESTDIR}${confdir}/tekild.toml")
  message(STATUS "Keeping: $ENV{DESTDIR}${confdir}/tekild.toml")
else()
  tekil_install_template(tekild.toml "${confdir}")
endif()
