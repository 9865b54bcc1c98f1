// Package personal holds an office's duties towards personal data: answering citizens' requests, erasing, and
// encrypting restricted records.
//
// This is a group, whose code is in the packages inside it. It imports only the groups below it, which
// node/README.md lists in order.
package personal
