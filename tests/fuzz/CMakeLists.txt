# Fuzz targets (clang's libFuzzer), built from the few sources that they need: preset `fuzz`, step `fuzz` of .ci/run.
if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  message(FATAL_ERROR "libFuzzer comes with clang: use the preset fuzz")
endif()
find_package(Boost 1.81 REQUIRED COMPONENTS json)
find_package(OpenSSL REQUIRED)
find_package(Qt6 6.4 REQUIRED COMPONENTS Core)
find_package(ZLIB REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(LIBZIP REQUIRED IMPORTED_TARGET libzip)
pkg_check_modules(CURL REQUIRED IMPORTED_TARGET libcurl)

set(fuzz_sources
  core/base/check.cpp core/base/currency.cpp core/base/digest.cpp core/base/error_code.cpp core/base/json.cpp
  core/base/money.cpp core/base/uuid.cpp core/base/clock.cpp core/base/digest_stream.cpp core/http/message.cpp
  core/http/problem.cpp core/http/request_reader.cpp core/http/content_type.cpp core/payments/api/idempotency_key.cpp
  core/payments/api/prefer.cpp core/payments/requests/request.cpp core/providers/answer_rules.cpp
  core/providers/backoff_rules.cpp core/providers/adapters.cpp core/providers/error_rules.cpp
  core/providers/event_signature.cpp core/payments/requests/request_members.cpp core/providers/engine_address.cpp
  core/providers/order_number.cpp
  core/providers/error_message.cpp core/providers/page_options.cpp core/payments/requests/checkout_members.cpp
  core/payments/requests/stage_members.cpp core/payments/requests/metadata.cpp core/http/url/url.cpp
  core/reconciliation/import/report_json.cpp)
file(GLOB adapter_sources CONFIGURE_DEPENDS RELATIVE "${CMAKE_SOURCE_DIR}" "${CMAKE_SOURCE_DIR}/core/providers/*/*.cpp")
file(GLOB_RECURSE settlement_sources CONFIGURE_DEPENDS RELATIVE "${CMAKE_SOURCE_DIR}"
  "${CMAKE_SOURCE_DIR}/core/reconciliation/readers/*.cpp")
list(APPEND fuzz_sources ${settlement_sources} ${adapter_sources})
list(TRANSFORM fuzz_sources PREPEND "${CMAKE_SOURCE_DIR}/")

add_library(tekil_fuzz STATIC)
tekil_sources(tekil_fuzz ${fuzz_sources})
tekil_embed_profiles(tekil_fuzz)
target_include_directories(tekil_fuzz PUBLIC "${CMAKE_SOURCE_DIR}" "${CMAKE_BINARY_DIR}/generated")
target_compile_options(tekil_fuzz PUBLIC -O1 -g1 -fno-omit-frame-pointer -fsanitize=fuzzer-no-link,address,undefined
  -fno-sanitize-recover=all -Werror=switch)
target_compile_definitions(tekil_fuzz PUBLIC _GLIBCXX_ASSERTIONS QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_KEYWORDS)
target_link_libraries(tekil_fuzz PUBLIC Boost::boost Boost::json OpenSSL::Crypto Qt6::Core ZLIB::ZLIB PkgConfig::LIBZIP
  PkgConfig::CURL)

# tekil_fuzz_target(<name> <runs>): CI tries a fixed number of inputs, which takes a few seconds.
function(tekil_fuzz_target name runs)
  add_executable(fuzz_${name} ${name}.cpp)
  target_link_libraries(fuzz_${name} PRIVATE tekil_fuzz)
  target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer,address,undefined)
  set_target_properties(fuzz_${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/fuzz")
  add_test(NAME fuzz.${name} COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/run" $<TARGET_FILE:fuzz_${name}>
    "${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name}" ${runs})
endfunction()

tekil_fuzz_target(http_request 20000)
tekil_fuzz_target(idempotency_key 100000)
tekil_fuzz_target(money_text 100000)
tekil_fuzz_target(provider_answer 10000)
tekil_fuzz_target(settlement_bai2 5000)
tekil_fuzz_target(settlement_camt 2000)
tekil_fuzz_target(settlement_csv 200)
tekil_fuzz_target(settlement_file 200)
tekil_fuzz_target(settlement_swift 2000)
tekil_fuzz_target(settlement_workbook 1500)
