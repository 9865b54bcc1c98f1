// Package fallback keeps an office syncing with its province while the main machine is off or locked.
//
// Usually only the main machine calls the province. Its [Publisher] tells each PC, in every sync session, which servers
// it calls and on what terms. That is no record: it stays off the link to the province, and only the main machine can
// say it. A PC's [Caller] stores the last publication, and calls those servers itself after [Delay] without the main
// machine, or at once for a disaster report. It stops as soon as the main machine is back.
//
// A publication needn't be trusted. A PC calls only servers whose certificates it holds, and each proves its key.
//
// The servers are the PC's peers only while it calls them, and are never written to its node.json. A PC whose node.json
// names a server keeps to that. sync/fleet/FORMAT.md specifies the message.
package fallback
