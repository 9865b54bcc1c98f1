// Package pairs tests this promise: after any sync, the result is what some order of the same actions would have given
// on one machine, or a person is asked.
//
// A subject is something that two officers can both work on: a record with those linked to it, or a natural key. It has
// actions, which call the real routes, and a view, which is what the routes show of it without IDs, numbers and times.
// The registers' subjects are generated from the pack, and the features' are listed. Every writing route must be used
// by an action or be excused in routes.go.
//
// A trial takes two actions that are possible in one state of a subject. It runs them in both orders on one machine,
// and then apart on two machines, once with each as the earlier one. A triple gives one machine two actions. What one
// machine does is the only oracle, so this package knows none of the rules that it tests. A trial fails if:
//
//   - nobody is asked, and no order accepts all actions and shows what the merge shows;
//   - somebody is asked, although every order accepts all actions and they all show the same;
//   - somebody is asked about steps, although one order keeps them all or both machines did the same, and
//     contradictions.go doesn't list them;
//   - the province or the citizen sees something else than after the matching order;
//   - the safe reading doesn't hold;
//   - the two machines show or ask different things; or
//   - a choice doesn't settle its question, also after the two machines have chosen differently.
//
// Two states of a register count as one if they have the same status and offer the same steps. Steps are paired in
// every state, and other actions in fewer; see actionKind. The faults that are known and not mended are in limits.go.
//
// The two officers have every right, and both machines are marked for restricted records. What the province and
// the citizen see is compared for records with a workflow. TestPairs in package daemon supplies the nodes.
package pairs
