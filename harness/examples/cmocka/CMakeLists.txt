cmake_minimum_required(VERSION 4.4)
project(guard C)
find_package(votesim REQUIRED)

add_executable(test_guard test_guard.c guard.c)
target_link_libraries(test_guard votesim::votesim cmocka)

enable_testing()
add_test(NAME guard COMMAND test_guard)
