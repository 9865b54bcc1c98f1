// Package hamletquestions lets a commune ask its hamlets, and adds their answers up.
//
// An officer saves a request: a text with up to eight questions, or a notice with none. It reaches the province by any
// carrier, and the province shows it to the phones that have a slip of one of its hamlets. The province saves their
// answers in the commune's scope. An officer types in those that come by telephone.
//
// # A hamlet counts once
//
// An answer never changes. It names all earlier answers of its hamlet that its writer knew, and replaces them. Of the
// answers that nothing replaces, equal values are one, and a blank yields to a value. Differing values leave their cell
// unknown until an officer types an answer that replaces them all. No clock decides anything: an answer is late if no
// machine that closed the request had it.
//
// # Older programs
//
// A machine of 1.3.0 stores and passes on these records without reading them.
package hamletquestions
