# Each folder is one library, and uses only those above it. They know core/base and Qt, never the rest of the core: the link proves it.
set(CMAKE_AUTOMOC ON)
set(TEKIL_WIDGET_HEADERS QApplication QBoxLayout QComboBox QDateTime QDialog QJsonArray QJsonDocument QJsonObject QKeyEvent
  QLabel QLineEdit QMenu QPainter QPointer QPushButton QRegularExpression QSettings QTableView QThread QTimeZone QTimer)
set(TEKIL_WIDGET_HEADERS ${TEKIL_WIDGET_HEADERS} PARENT_SCOPE)
tekil_precompile(pch_ui HEADERS ${TEKIL_WIDGET_HEADERS} LIBRARIES tekil_base Qt6::Widgets)
set(TEKIL_PRECOMPILED pch_ui)

tekil_room(tekil_ui_toolkit ui/toolkit tekil_base Qt6::Widgets Qt6::Sql PostgreSQL::PostgreSQL OPTIMIZED ui/toolkit/exports)
target_link_libraries(tekil_ui_toolkit PRIVATE Qt6::Charts)
tekil_embed_sql(tekil_ui_toolkit console)
tekil_room(tekil_shell ui/shell tekil_ui_toolkit)
target_link_libraries(tekil_shell PRIVATE Qt6::Network)
tekil_room(tekil_ui_records ui/records tekil_shell)
# One folder for each group of pages. None includes another; tests/lint/layers.py checks that.
tekil_room(tekil_ui ui/pages tekil_ui_records)
target_link_libraries(tekil_ui PRIVATE Qt6::Network)
tekil_optimize_less(pch_ui tekil_ui_toolkit tekil_shell tekil_ui_records tekil_ui)

# Guide and translations, inside the programs. A translation file is made new by the target `translations`.
find_package(Qt6 REQUIRED COMPONENTS LinguistTools)
set(translations "${CMAKE_SOURCE_DIR}/resources/translations")
set(resources "${CMAKE_CURRENT_BINARY_DIR}/resources")
file(GLOB help CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/resources/help/*.md" "${CMAKE_SOURCE_DIR}/resources/help/*.png")
set(qrc "<RCC>\n<qresource prefix=\"/translations\">\n")
foreach(language en tr)
  add_custom_command(
    OUTPUT "${resources}/tekil_${language}.qm"
    COMMAND ${CMAKE_COMMAND} -E make_directory "${resources}"
    COMMAND Qt6::lrelease -silent "${translations}/tekil_${language}.ts" -qm "${resources}/tekil_${language}.qm"
    DEPENDS "${translations}/tekil_${language}.ts"
    VERBATIM)
  list(APPEND qms "${resources}/tekil_${language}.qm")
  string(APPEND qrc "<file alias=\"tekil_${language}.qm\">${resources}/tekil_${language}.qm</file>\n")
endforeach()
string(APPEND qrc "</qresource>\n<qresource prefix=\"/help\">\n")
foreach(page ${help})
  get_filename_component(name "${page}" NAME)
  string(APPEND qrc "<file alias=\"${name}\">${page}</file>\n")
endforeach()
string(APPEND qrc "</qresource>\n</RCC>\n")
file(GENERATE OUTPUT "${resources}/tekil.qrc" CONTENT "${qrc}")
add_custom_command(
  OUTPUT "${resources}/qrc_tekil.cpp"
  COMMAND Qt6::rcc --name tekil -o "${resources}/qrc_tekil.cpp" "${resources}/tekil.qrc"
  DEPENDS "${resources}/tekil.qrc" ${qms} ${help}
  VERBATIM)
target_sources(tekil_shell PRIVATE "${resources}/qrc_tekil.cpp")
set(read_texts Qt6::lupdate -silent -no-obsolete -locations none -tr-function-alias QT_TRANSLATE_NOOP+=TRANSLATED
  "${CMAKE_CURRENT_SOURCE_DIR}" "${CMAKE_SOURCE_DIR}/core/base/reason_catalog.h" -I "${CMAKE_SOURCE_DIR}" -source-language en)
add_custom_target(translations
  COMMAND ${read_texts} -target-language tr -ts "${translations}/tekil_tr.ts"
  COMMAND ${read_texts} -target-language en -pluralonly -ts "${translations}/tekil_en.ts"
  COMMENT "Reading the window's texts")
