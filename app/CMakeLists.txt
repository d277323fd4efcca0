# One executable a program: a main and its options each, no logic.
function(tekil_program name folder)
  if(NOT EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${folder}/main.cpp")
    return()
  endif()
  file(GLOB sources CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.cpp")
  add_executable(${name} ${sources})
  target_link_libraries(${name} PRIVATE ${ARGN} CLI11::CLI11)
endfunction()

tekil_program(tekil-bank bank tekil_sandbox)
tekil_program(tekil-bench bench tekil_bench)
tekil_program(tekild daemon tekil_core tekil_sandbox)
if(TEKIL_UI)
  # A library, so that a test can run the console's own engine.
  add_library(tekil_console_engine STATIC console/engine/console_engine.cpp console/engine/local_sandbox.cpp
    console/engine/workspace_settings.cpp)
  target_link_libraries(tekil_console_engine PUBLIC tekil_core tekil_shell tekil_sandbox)
  tekil_program(tekil console tekil_console_engine tekil_ui Qt6::DBus)
  # With the console there is one more thing to measure.
  target_sources(tekil-bench PRIVATE bench/with_ui/console.cpp bench/with_ui/export.cpp)
  target_compile_definitions(tekil-bench PRIVATE TEKIL_UI)
  target_link_libraries(tekil-bench PRIVATE tekil_ui_bench)
endif()
