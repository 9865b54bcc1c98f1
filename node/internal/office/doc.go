// Package office holds an office's daily work with its registers: the numbers of documents, Word templates, the day's
// cash, the province's own registers, and mergers.
//
// This is a group, whose code is in the packages inside it. It imports only the groups below it, which
// node/README.md lists in order.
package office
