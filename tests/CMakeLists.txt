# Folder = need (unit, db, ui, system). Below it, the subjects of core and sql. Each folder with sources is one
# executable, named test_<need>_<its last name>.
set(CMAKE_AUTOMOC ON)
# Test code runs once, so optimizing it costs more time than it saves. The libraries under test keep their flags.
add_compile_options(-O0)
# Cleanup code for exceptions takes a sixth of the compile time. An exception that reaches a test ends it either way.
if(TEKIL_QUICK_BUILD)
  add_compile_options(-fno-exceptions)
endif()
# Qt also defines the absolute source and build folders, for QFINDTESTDATA. No test uses it, and ccache would miss.
set_property(TARGET Qt6::Test PROPERTY INTERFACE_COMPILE_DEFINITIONS QT_TESTLIB_LIB)
tekil_precompile(pch_test HEADERS QTest QJsonArray QJsonDocument QJsonObject QTemporaryDir future LIBRARIES tekil_base Qt6::Test)

# tekil_fixtures(<target> <precompiled header> <source without .cpp>…): code that several test programs share, compiled once.
function(tekil_fixtures target precompiled)
  set(sources ${ARGN})
  list(TRANSFORM sources REPLACE ".+" "${CMAKE_CURRENT_SOURCE_DIR}/\\0.cpp")
  add_library(${target} STATIC EXCLUDE_FROM_ALL)
  tekil_sources(${target} ${sources})
  target_precompile_headers(${target} REUSE_FROM ${precompiled})
  set_property(DIRECTORY APPEND PROPERTY TEKIL_FIXTURE_SOURCES ${sources})
endfunction()

tekil_fixtures(tekil_test_support pch_test support/raw_http support/cluster support/process support/proxy support/sql_pool
  support/server_copy support/postgres_server support/database_reuse support/scratch support/templates support/claim_statement
  support/staged_seed)
# Apart from the rest: one has main, and the other has flags that differ between clones.
target_sources(tekil_test_support PRIVATE support/test_main.cpp support/paths.cpp support/both_locales.h)
set_property(SOURCE support/paths.cpp PROPERTY SKIP_PRECOMPILE_HEADERS ON)
set_property(SOURCE support/paths.cpp PROPERTY COMPILE_DEFINITIONS
  TEKIL_SOURCE_DIR="${CMAKE_SOURCE_DIR}" TEKIL_BUILD_DIR="${CMAKE_BINARY_DIR}")
target_link_libraries(tekil_test_support PUBLIC tekil_base Qt6::Core Qt6::Test PRIVATE PostgreSQL::PostgreSQL tekil_db)
add_executable(make_test_template EXCLUDE_FROM_ALL support/template/main.cpp)
target_link_libraries(make_test_template PRIVATE tekil_admin)
set_target_properties(make_test_template PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests")
add_dependencies(tekil_test_support make_test_template)

# tests_<need> builds what that need's tests are made of.
foreach(need unit db ui system)
  add_custom_target(tests_${need})
endforeach()

# The engine from outside, and the bookkeeper that judges it. Apart, so that ui tests link nothing of core/.
tekil_fixtures(tekil_test_lab pch_test support/engine_lab support/ledger_oracle support/site support/lab_traffic
  support/webhook_receiver system/admin/workspace/place)
target_link_libraries(tekil_test_lab PUBLIC tekil_test_support tekil_base PRIVATE PostgreSQL::PostgreSQL)

# Seeded databases on which tests call the engine's statements.
tekil_fixtures(tekil_test_books pch_test db/payments/books db/payments/kept_session db/payments/parties db/payments/refunds/refund_books db/admin/people/action_desk
  db/reconciliation/settlement_books db/reconciliation/bank_account db/books/shop_books db/payments/outgoing/treasury)
target_link_libraries(tekil_test_books PUBLIC tekil_test_lab tekil_admin)
tekil_fixtures(tekil_test_office pch_test system/admin/people/office)
target_link_libraries(tekil_test_office PUBLIC tekil_test_lab tekil_db)

# What tests of windows share beside the application: payments to show, the watchdog of the GUI thread, pictures.
if(TEKIL_UI)
  tekil_precompile(pch_test_ui HEADERS QTest QPlainTextEdit QSignalSpy ${TEKIL_WIDGET_HEADERS} LIBRARIES tekil_base Qt6::Test Qt6::Widgets)
  tekil_fixtures(tekil_test_ui pch_test_ui support/payment_seed support/settlement_seed support/ui_console support/ui_desk
    support/ui_watchdog support/ui_screens support/ui_contrast support/ui_misread)
  target_link_libraries(tekil_test_ui PUBLIC tekil_test_support tekil_ui)
  # An object library, because it replaces a weak symbol and functions of shared libraries, also for Qt's driver.
  add_library(tekil_test_application OBJECT EXCLUDE_FROM_ALL support/ui_application.cpp support/console_sessions.cpp)
  target_link_libraries(tekil_test_application PUBLIC tekil_test_ui)
  target_link_options(tekil_test_application INTERFACE LINKER:--export-dynamic-symbol=PQconnectdb,--export-dynamic-symbol=PQfinish)
  target_precompile_headers(tekil_test_application REUSE_FROM pch_test_ui)
endif()

# tekil_test(<name> <label> <command…>): a test whose CPU time packaging/test reports.
function(tekil_test name label)
  add_test(NAME ${name} COMMAND "${Python3_EXECUTABLE}" -BS "${CMAKE_CURRENT_SOURCE_DIR}/support/cpu_time.py" ${name} ${ARGN})
  set_tests_properties(${name} PROPERTIES LABELS ${label} TIMEOUT 2400)
endfunction()

# tekil_tests(<need> <folder> [libraries…] [PARTS <n>] [PAGES <id>…]): every .cpp of the folder, each with a test class or more.
# PARTS divides the classes of a long program among n tests, which can run at the same time.
# PAGES names the pages that its consoles have, because building all of them takes longer than most tests.
function(tekil_tests need folder)
  get_filename_component(noun ${folder} NAME)
  cmake_parse_arguments(PARSE_ARGV 2 arg "" PARTS PAGES)
  file(GLOB sources CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/${need}/${folder}/*.cpp")
  get_directory_property(fixtures TEKIL_FIXTURE_SOURCES)
  list(REMOVE_ITEM sources ${fixtures})
  set(name test_${need}_${noun})
  add_executable(${name})
  tekil_sources(${name} ${sources})
  # AUTOMOC (CMake 3.25, Ninja) does not run again for a new file alone.
  file(REMOVE "${CMAKE_CURRENT_BINARY_DIR}/${name}_autogen/timestamp")
  # Tests include their own moc output, so this file is empty, and loading the header would be all of its time.
  set_property(SOURCE "${CMAKE_CURRENT_BINARY_DIR}/${name}_autogen/mocs_compilation.cpp" PROPERTY SKIP_PRECOMPILE_HEADERS ON)
  target_link_libraries(${name} PRIVATE tekil_test_support ${arg_UNPARSED_ARGUMENTS})
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests")
  add_dependencies(tests_${need} ${name})
  # A debugger's stack dump of a crashed test takes minutes, and starts anew at each signal.
  set(environment QTEST_DISABLE_STACK_DUMP=1 QTEST_FUNCTION_TIMEOUT=1200000)
  # As a Turkish user runs them: i and I, comma and dot, a zone that is not UTC. Sanitizer builds keep the default.
  if(need MATCHES "unit|ui" AND NOT TEKIL_SANITIZE)
    list(APPEND environment LC_ALL=tr_TR.UTF-8 TZ=Europe/Istanbul)
  endif()
  # See support/database_reuse.h. The programs that are left out test the schema, copy the whole server, or keep their database.
  if(need MATCHES "db|ui" AND NOT noun MATCHES "^(db|schema|storage|jobs|engine|simulation)$")
    list(APPEND environment TEKIL_TEST_REUSE=1)
    # See support/database_plans.sql. CI runs these programs in the ASan build, on the routines as shipped.
    if(need STREQUAL "db" AND NOT TEKIL_SANITIZE)
      list(APPEND environment TEKIL_TEST_KEEP_PLANS=1)
    endif()
  endif()
  if(need STREQUAL "ui")
    target_link_libraries(${name} PRIVATE tekil_test_application)
    target_precompile_headers(${name} REUSE_FROM pch_test_ui)
    list(APPEND environment QT_QPA_PLATFORM=offscreen)
    list(JOIN arg_PAGES , pages)
    list(APPEND environment TEKIL_TEST_PAGES=${pages})
  else()
    target_precompile_headers(${name} REUSE_FROM pch_test)
  endif()
  if(arg_PARTS)
    foreach(part RANGE 1 ${arg_PARTS})
      tekil_test(${need}.${noun}.${part} ${need} $<TARGET_FILE:${name}>)
      set_tests_properties(${need}.${noun}.${part} PROPERTIES
        ENVIRONMENT "${environment};TEKIL_TEST_PART=${part};TEKIL_TEST_PARTS=${arg_PARTS}")
    endforeach()
  else()
    tekil_test(${need}.${noun} ${need} $<TARGET_FILE:${name}>)
    set_tests_properties(${need}.${noun} PROPERTIES ENVIRONMENT "${environment}")
  endif()
endfunction()

# The rules of the house, one script each, and the proof that each rule can fail.
foreach(script layers routines sources paths wording migrations selftest unity_selftest)
  tekil_test(lint.${script} lint ${Python3_EXECUTABLE} -B "${CMAKE_CURRENT_SOURCE_DIR}/lint/${script}.py")
endforeach()
if(CMAKE_EXPORT_COMPILE_COMMANDS)
  tekil_test(lint.precompiled lint ${Python3_EXECUTABLE} -B "${CMAKE_CURRENT_SOURCE_DIR}/lint/precompiled.py" "${CMAKE_BINARY_DIR}")
endif()

add_test(NAME docs.links COMMAND "${Python3_EXECUTABLE}" -B "${CMAKE_CURRENT_SOURCE_DIR}/docs/links.py")
add_test(NAME docs.console_schema COMMAND "${Python3_EXECUTABLE}" -B "${CMAKE_CURRENT_SOURCE_DIR}/docs/console_schema.py")
if(TEKIL_UI)
  add_test(NAME docs.commands
    COMMAND "${Python3_EXECUTABLE}" -B "${CMAKE_CURRENT_SOURCE_DIR}/docs/commands.py" "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
endif()

add_test(NAME install.setup COMMAND "${Python3_EXECUTABLE}" -B "${CMAKE_CURRENT_SOURCE_DIR}/install/setup_test.py")
add_test(NAME install.progress COMMAND "${Python3_EXECUTABLE}" -B "${CMAKE_CURRENT_SOURCE_DIR}/install/progress_test.py")

# The example gateway with its tutorial, and the provider protocol against a scripted gateway.
foreach(part example protocol)
  tekil_test(system.gateway_${part} system ${Python3_EXECUTABLE} -B "${CMAKE_CURRENT_SOURCE_DIR}/gateway/${part}_test.py")
  set_tests_properties(system.gateway_${part} PROPERTIES ENVIRONMENT "TEKIL_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
endforeach()

tekil_test(model.payment model "${CMAKE_CURRENT_SOURCE_DIR}/model/check.sh")

tekil_tests(unit base tekil_base)
add_test(NAME unit.unmatched_filter COMMAND test_unit_base)
set_tests_properties(unit.unmatched_filter PROPERTIES LABELS unit ENVIRONMENT TEKIL_TEST_CLASS=NoSuchTest WILL_FAIL ON)
tekil_tests(unit http tekil_http tekil_sandbox)
tekil_tests(unit payments/cache tekil_payments)
tekil_tests(unit jobs tekil_jobs)
tekil_tests(unit payments tekil_payments)
tekil_tests(unit payments/messages tekil_payments)
tekil_tests(unit providers tekil_payments)
tekil_tests(unit payments/recovery tekil_payments)
tekil_tests(unit reconciliation tekil_reconciliation tekil_sandbox)
tekil_tests(db db tekil_admin)
# tekild with the schema of a made-up next release, for the cluster's upgrade test.
add_executable(tekild-next EXCLUDE_FROM_ALL $<TARGET_OBJECTS:tekild> system/next_release/schema.cpp)
target_link_libraries(tekild-next PRIVATE $<TARGET_PROPERTY:tekild,LINK_LIBRARIES>)
tekil_tests(db db/schema tekil_db)
add_custom_target(schema
  COMMAND ${CMAKE_COMMAND} -E env TEKIL_WRITE_SCHEMA=1 TEKIL_TEST_CLASS=SchemaTest $<TARGET_FILE:test_db_schema> theSnapshotIsCurrent
  COMMAND ${CMAKE_COMMAND} -E env TEKIL_WRITE_SCHEMA=1 TEKIL_TEST_CLASS=ReportRulesTest $<TARGET_FILE:test_db_schema> theSnapshotIsCurrent
  COMMENT "Writing sql/schema.sql and the tables of docs/report-rules.md")
tekil_tests(db jobs tekil_jobs)
tekil_tests(db payments tekil_test_books tekil_sandbox)
tekil_tests(db payments/stages tekil_test_books)
tekil_tests(db payments/outgoing tekil_test_books)
tekil_tests(db simulation tekil_test_books)
if(TEKIL_QUICK_BUILD) # it throws, so the precompiled header does not fit
  target_compile_options(test_db_simulation PRIVATE -fexceptions)
  set_target_properties(test_db_simulation PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
endif()
tekil_tests(db admin/storage tekil_test_books)
tekil_tests(db ledger tekil_test_books)
tekil_tests(db admin/people tekil_test_books)
tekil_tests(db payments/refunds tekil_test_books)
tekil_tests(db admin/audit tekil_test_books)
tekil_tests(db reconciliation tekil_test_books ZLIB::ZLIB PARTS 2)
tekil_tests(db books tekil_test_books PARTS 2)
tekil_tests(db books/accounting tekil_test_books)
tekil_tests(db payments/messages tekil_test_books)
tekil_tests(db monitoring/overview tekil_test_books)
tekil_tests(db monitoring/metrics tekil_test_books)
tekil_tests(system monitoring/metrics tekil_test_lab tekil_sandbox)
tekil_tests(system payments tekil_test_lab OpenSSL::SSL)
tekil_tests(system payments/failures tekil_test_lab)
tekil_tests(system payments/messages tekil_test_lab tekil_db)
tekil_tests(system providers tekil_test_lab tekil_providers)
tekil_tests(system payments/refunds tekil_test_lab)
tekil_tests(system payments/restore tekil_test_lab tekil_db)
tekil_tests(system admin/server tekil_test_lab tekil_engine)
tekil_tests(system admin/people tekil_test_office)
tekil_tests(system payments/marketplace tekil_test_office tekil_providers)
tekil_tests(system admin/workspace tekil_test_lab)
tekil_tests(system payments/amqp tekil_test_lab tekil_payments PkgConfig::RABBITMQ)
tekil_tests(system admin/audit tekil_test_lab)
tekil_tests(system bench tekil_test_lab tekil_bench)
tekil_tests(system payments/cache tekil_test_lab tekil_payments)
tekil_tests(system crash tekil_test_lab)
tekil_tests(system weather tekil_test_lab)
tekil_tests(system reconciliation tekil_test_lab tekil_db ZLIB::ZLIB)
# A large import runs at low priority, so beside other tests it may get almost no CPU.
tekil_tests(system reconciliation/imports tekil_test_lab)
set_tests_properties(system.imports PROPERTIES RUN_SERIAL ON)
# Many scenarios in one function, on machines that may be busy.
foreach(noun crash weather)
  set_tests_properties(system.${noun} PROPERTIES TIMEOUT 3600
    ENVIRONMENT "QTEST_DISABLE_STACK_DUMP=1;QTEST_FUNCTION_TIMEOUT=3000000")
endforeach()
if(TEKIL_UI)
  tekil_tests(ui toolkit/widgets tekil_test_ui)
  tekil_tests(ui toolkit/db tekil_test_ui)
  tekil_tests(ui shell tekil_test_ui)
  tekil_tests(ui pages/payments tekil_test_ui)
  tekil_tests(ui pages/actions tekil_test_ui PAGES unknown approvals payments record)
  tekil_tests(ui pages/inbox tekil_test_ui PAGES inbox unknown approvals payments handover record reconciliation payouts disputes)
  tekil_tests(ui pages/reconciliation tekil_test_ui ZLIB::ZLIB PAGES inbox approvals reconciliation payouts clearing profiles import payments disputes record)
  add_dependencies(test_ui_reconciliation tekild) # column mapping is tested with the real reader
  tekil_tests(ui pages/overview tekil_test_ui PAGES overview inbox requests unknown approvals reconciliation payments reports record)
  tekil_tests(ui pages/ledger tekil_test_ui PAGES payments accounts customers record)
  tekil_tests(ui pages/messages tekil_test_ui PAGES inbox payments messages record)
  tekil_tests(ui pages/reports tekil_test_ui)
  add_dependencies(test_ui_reports tekild) # it verifies the signed export
  tekil_tests(ui pages/setup tekil_test_ui PAGES approvals setup providers settings accounts overview inbox unknown record messages)
  tekil_tests(ui pages/lists tekil_test_ui)
  tekil_tests(ui shell/first_run tekil_test_ui tekil_console_engine) # this and the next two have a real engine
  tekil_tests(ui walk tekil_test_ui tekil_console_engine)
  tekil_tests(ui shell/engine tekil_test_ui tekil_console_engine)
  add_dependencies(test_ui_engine tekild)
  add_dependencies(test_system_workspace tekil) # it ends the console's display
  tekil_tests(ui pages tekil_test_ui Qt6::Network PARTS 3)
  # The long walk is one function.
  set_tests_properties(ui.walk PROPERTIES TIMEOUT 3600 ENVIRONMENT_MODIFICATION QTEST_FUNCTION_TIMEOUT=set:3000000)
  target_compile_options(test_ui_pages PRIVATE -UQT_NETWORK_LIB) # QTest must read as it does in the precompiled header
endif()

# packaging/check --quick: everything without a database, and the programs that test a payment's path and the main pages.
get_directory_property(quick TESTS)
list(FILTER quick INCLUDE REGEX [[^(unit|lint|docs)\.|^db\.(schema|jobs|payments|refunds|ledger|messages|audit)$|^system\.refunds$|^ui\.(widgets|inbox|ledger|first_run)$]])
set_property(TEST ${quick} APPEND PROPERTY LABELS quick)

# The order in which programs start: the longest first, those that mostly wait beside those that compute, and short ones
# that only compute at the end, so that no core is idle.
set(cost 1000)
foreach(name system.payments system.providers ui.walk system.metrics system.workspace db.simulation ui.overview ui.pages.3
    db.reconciliation.2 system.server system.restore db.accounting system.reconciliation ui.shell system.crash system.amqp ui.db
    db.books.2 ui.payments system.messages db.outgoing system.people ui.actions ui.reconciliation db.db system.weather unit.http
    db.payments ui.reports system.cache db.reconciliation.1 ui.pages.1 ui.pages.2 system.marketplace system.refunds ui.inbox
    ui.ledger ui.setup ui.engine db.people db.ledger system.bench ui.first_run system.audit db.books.1 ui.messages db.storage
    db.metrics db.messages db.stages model.payment ui.widgets)
  math(EXPR cost "${cost} - 1")
  if(TEST ${name})
    set_tests_properties(${name} PROPERTIES COST ${cost})
  endif()
endforeach()
