// Package systemtest contains only end-to-end tests of the whole program. They kill real processes, cut the power of
// real disks, fail their system calls, import real files and sync over faulty connections.
//
// Most tests run a province, an office's box and a laptop. The program is built once, and each node is a process with
// its own data directory and free loopback ports. A simulated user (type hand) works at a node: it imports files
// through the command line's control endpoint, saves records over HTTP, and remembers what was acknowledged. Meanwhile
// the test disrupts the processes. It then waits until the province has received everything, and checks that nothing
// acknowledged is missing, nothing is duplicated, and no delivery status has gone backwards.
//
// That program has one file more than the shipped one, which makes password hashes cheap and lifts an office's
// memory limit. The shipped one runs in the tests that measure, that follow the manual, that use a released program or
// its data, and that kill a commune's nodes at random, cut their power or fill the box's disk.
//
// The tests need Linux and the build tag integration. Together they take longer than Go's default time-out, so run
// them with `make system`.
//
// Tests with the further tag ondemand take long, or need something that only their own make target provides, such as
// a released program, Wine or Prometheus. Those with the tag outside read real data from beside the repository.
//
// A test that the machine can't run, for example because it can't mount a loop device, is skipped
// with the reason. The flags -kills and -powercuts turn the tests into long campaigns, which `make kill9` and
// `make powercut` run.
package systemtest
