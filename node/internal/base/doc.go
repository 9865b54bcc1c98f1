// Package base holds small tools that know no feature, such as the comparison of names, the filling of Word files and
// the runner of background loops.
//
// This is a group, whose code is in the packages inside it. It imports no other group.
package base
