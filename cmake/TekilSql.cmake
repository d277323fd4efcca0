# Embeds sql/ as named constants: "-- name: claim" in sql/queries/payments/operations.sql becomes tekil::sql::operations::claim.
# tekil_embed_sql(<target> <queries|console|bench|demo|schema|setup>): "schema" embeds migrations and routines as an ordered
# list, and "setup" the fields of setup changes.
# The header names the statements, a source holds their text: a text that changes compiles one file.
function(tekil_embed_sql target kind)
  file(GLOB_RECURSE files CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/sql/*.sql")
  set(folder "${CMAKE_BINARY_DIR}/generated")
  set(stamp "${folder}/sql_${kind}.stamp")
  set(made "${folder}/sql_${kind}.h")
  if(NOT kind MATCHES "^(schema|setup)$")
    list(APPEND made "${folder}/sql_${kind}.cpp")
    target_sources(${target} PRIVATE "${folder}/sql_${kind}.cpp")
  endif()
  # A deleted file is newer than nothing, so the list itself is a dependency.
  file(CONFIGURE OUTPUT "${folder}/sql_files.txt" CONTENT "${files}")
  # Files are by-products, written only where they change, so that Ninja goes on with nothing else.
  add_custom_command(
    OUTPUT "${stamp}"
    BYPRODUCTS ${made}
    COMMAND "${Python3_EXECUTABLE}" -B "${CMAKE_SOURCE_DIR}/cmake/embed_sql.py" "${CMAKE_SOURCE_DIR}/sql" ${kind} "${folder}"
    COMMAND ${CMAKE_COMMAND} -E touch "${stamp}"
    DEPENDS ${files} "${folder}/sql_files.txt" "${CMAKE_SOURCE_DIR}/cmake/embed_sql.py" "${CMAKE_SOURCE_DIR}/cmake/sql_routines.py"
      "${CMAKE_SOURCE_DIR}/cmake/setup_fields.py"
    COMMENT "Embedding sql/ (${kind})"
    VERBATIM)
  add_custom_target(${target}_sql_${kind} DEPENDS "${stamp}")
  add_dependencies(${target} ${target}_sql_${kind})
endfunction()
