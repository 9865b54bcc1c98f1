// Package linetest runs whole programs at the two ends of an emulated bad connection.
//
// Each end is a Linux network namespace with only its own loopback and its own TUN device and address, so a program
// there can reach nothing but the other end. Packets that one end sends to its device, whether TCP, UDP or multicast,
// come out at the other end when the model in package line delivers them. Every packet is counted, including its IP
// header.
//
// The emulator runs in real time, so timing varies between runs, but the seed determines which packets are lost. It
// needs root, /dev/net/tun, and the commands ip and nsenter. If one is missing, [New] returns an [ErrMissing] that
// names it.
package linetest
