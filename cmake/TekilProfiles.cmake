# Embeds the settlement profiles: each .toml of resources/settlement is an entry of tekil::resources::settlementProfiles,
# in the header settlement_profiles.h. The frozen ones in its folder schema27 are schema27Profiles, in schema27_profiles.h.

function(tekil_embed_profile_folder target name folder)
  file(GLOB sources CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/${folder}/*.toml")
  set(out "${CMAKE_BINARY_DIR}/generated/${name}_profiles.h")
  add_custom_command(
    OUTPUT "${out}"
    COMMAND "${Python3_EXECUTABLE}" "${CMAKE_SOURCE_DIR}/cmake/embed_profiles.py" "${out}" ${sources}
    DEPENDS ${sources} "${CMAKE_SOURCE_DIR}/cmake/embed_profiles.py"
    COMMENT "Embedding ${folder}"
    VERBATIM)
  add_custom_target(${target}_${name}_profiles DEPENDS "${out}")
  add_dependencies(${target} ${target}_${name}_profiles)
endfunction()

function(tekil_embed_profiles target)
  tekil_embed_profile_folder(${target} settlement resources/settlement)
  tekil_embed_profile_folder(${target} schema27 resources/settlement/schema27)
endfunction()
