# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
#
# Generates and compiles the messages, services and actions. The package is an
# ament_python one: setup_interfaces.py runs this file as part of its build.
cmake_minimum_required(VERSION 3.20)
project(robot_swarm_orch)

if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release)
endif()
# The generated code mostly calls into Fast CDR and Python: -O3 takes much
# longer to compile and does not serialize faster.
foreach(flags CMAKE_C_FLAGS_RELEASE CMAKE_CXX_FLAGS_RELEASE)
  string(REPLACE "-O3" "-O1" ${flags} "${${flags}}")
endforeach()

find_package(ament_cmake REQUIRED)
find_package(rosidl_default_generators REQUIRED)
set(dependencies action_msgs builtin_interfaces geometry_msgs rcl_interfaces std_msgs)
foreach(dependency ${dependencies})
  find_package(${dependency} REQUIRED)
endforeach()

# Only C++ nodes use the C++ type supports, which take half of the build time.
option(CPP_MESSAGES "Generate the messages for C++ too" ON)
if(NOT CPP_MESSAGES)
  list(FILTER AMENT_EXTENSIONS_rosidl_generate_idl_interfaces EXCLUDE REGEX "_cpp:")
endif()

# The generators share one cache of parsed IDL files.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
set_property(GLOBAL PROPERTY RULE_LAUNCH_CUSTOM
  "\"${Python3_EXECUTABLE}\" \"${CMAKE_CURRENT_SOURCE_DIR}/bootstrap/idl_cache.py\" \
\"${CMAKE_CURRENT_BINARY_DIR}/idl_cache\"")

# One translation unit per library: most of the time for a generated file goes
# into the headers that all of them include.
option(CMAKE_UNITY_BUILD "Compile the sources of each library together" ON)
set(CMAKE_UNITY_BUILD_BATCH_SIZE 0)

# Appends a file to `interfaces`, after the messages that it contains. In one
# translation unit, a C++ type support must be defined before its first use.
function(add_interface file)
  if(file IN_LIST interfaces OR NOT file IN_LIST files)
    return()
  endif()
  list(REMOVE_ITEM files ${file})  # ends the recursion if a message contains itself
  file(READ ${file} text)
  string(REGEX MATCHALL "\n[ \t]*(${PROJECT_NAME}/)?[A-Z][A-Za-z0-9]*" types "\n${text}")
  foreach(type ${types})
    string(REGEX MATCH "[A-Za-z0-9]+$" name "${type}")
    add_interface(msg/${name}.msg)
  endforeach()
  set(interfaces ${interfaces} ${file} PARENT_SCOPE)
endfunction()

file(GLOB files RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS
  msg/*.msg srv/*.srv action/*.action)
set(interfaces "")
foreach(file ${files})
  add_interface(${file})
endforeach()
rosidl_generate_interfaces(${PROJECT_NAME} ${interfaces}
  DEPENDENCIES ${dependencies})

# The type descriptions define static variables of the same names.
get_property(descriptions TARGET ${PROJECT_NAME}__rosidl_generator_c PROPERTY SOURCES)
list(FILTER descriptions INCLUDE REGEX "__description\\.c$")
set_property(SOURCE ${descriptions} PROPERTY SKIP_UNITY_BUILD_INCLUSION ON)
# Each of these files declares the functions of the nested messages again.
set(target ${PROJECT_NAME}__rosidl_typesupport_fastrtps_cpp)
if(TARGET ${target})
  target_compile_options(${target} PRIVATE -Wno-redundant-decls)
endif()
# The extension modules only register the types, once.
get_property(modules DIRECTORY PROPERTY BUILDSYSTEM_TARGETS)
list(FILTER modules INCLUDE REGEX "_s__rosidl_typesupport_")
foreach(target ${modules})
  target_compile_options(${target} PRIVATE -O0)
endforeach()

# rosidl exports the include folders of Python and NumPy of the machine that it
# runs on. Those of the message packages (the wheels, for one) may not exist
# here, and ours mean nothing elsewhere: only the libraries are needed.
get_property(imported_targets DIRECTORY PROPERTY IMPORTED_TARGETS)
list(FILTER imported_targets INCLUDE REGEX "__rosidl_generator_py$")
foreach(target ${imported_targets})
  set_property(TARGET ${target} PROPERTY INTERFACE_INCLUDE_DIRECTORIES "")
endforeach()
set(target ${PROJECT_NAME}__rosidl_generator_py)
get_property(directories TARGET ${target} PROPERTY INTERFACE_INCLUDE_DIRECTORIES)
set_property(TARGET ${target} PROPERTY
  INTERFACE_INCLUDE_DIRECTORIES "$<BUILD_INTERFACE:${directories}>")

ament_export_dependencies(rosidl_default_runtime)
ament_package()
