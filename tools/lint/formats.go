package lint

import (
	"fmt"
	"go/ast"
	"go/types"
	"slices"
	"strings"
)

// messageFormats finds formats that don't fit their arguments. go vet knows only functions with one format, while ours
// take one for each language. The rule finds those functions itself, by following formats back from package fmt.
// A format that can't be traced to a constant counts as having no verbs, so it is reported if it gets arguments.
func messageFormats(t *Tree) []Finding {
	info, err := t.typeInfo()
	if err != nil {
		return []Finding{{Path: "go.mod", What: err.Error(), Do: "check that the go tool works"}}
	}
	c := &formatChecker{newFlow(t, info), map[types.Object][]formatVar{}}
	var found []Finding
	for f := range t.Source {
		for n := range ast.Preorder(f.Go) {
			if call, ok := n.(*ast.CallExpr); ok {
				for _, what := range c.check(call) {
					found = append(found, f.at(call, what, "use a constant format that fits; %[2]s skips an argument"))
				}
			}
		}
	}
	return found
}

type formatChecker struct {
	*flow
	printers map[types.Object][]formatVar // the results of formatsOf
}

// formatVar is a function's parameter, or a field of its receiver, that holds a format.
type formatVar struct {
	*types.Var
	wraps bool // it reaches fmt.Errorf, so it may have %w
}

// printParameters returns the parameters of a function whose last one is ...any or []any, and otherwise nil.
func printParameters(function types.Object) []*types.Var {
	if function == nil {
		return nil
	}
	s, ok := function.Type().(*types.Signature)
	if !ok || s.Params().Len() == 0 || s.Params().At(s.Params().Len()-1).Type().String() != "[]any" {
		return nil
	}
	return slices.Collect(s.Params().Variables())
}

// formatsOf returns the formats to which a function applies its last parameter.
func (c *formatChecker) formatsOf(function types.Object) []formatVar {
	formats, known := c.printers[function]
	if known {
		return formats
	}
	c.printers[function] = nil // It may call itself.
	params := printParameters(function)
	if params == nil {
		return nil
	}
	if inFmt(function) && strings.HasSuffix(function.Name(), "f") {
		formats = []formatVar{{params[len(params)-2], function.Name() == "Errorf"}}
	}
	for _, value := range c.values[function] {
		for n := range ast.Preorder(value) {
			if call, ok := n.(*ast.CallExpr); ok {
				formats = append(formats, c.forwarded(call, params)...)
			}
		}
	}
	c.printers[function] = formats
	return formats
}

func inFmt(o types.Object) bool { return o.Pkg() != nil && o.Pkg().Path() == "fmt" }

// forwards reports whether a call of a printing function passes a slice in place of single arguments.
func (c *formatChecker) forwards(call *ast.CallExpr) bool {
	return call.Ellipsis.IsValid() || !c.object(call.Fun).Type().(*types.Signature).Variadic()
}

// forwarded returns the fields, and those of a wrapper's parameters, that a call inside it passes on as formats.
func (c *formatChecker) forwarded(call *ast.CallExpr, params []*types.Var) (formats []formatVar) {
	for _, format := range c.formatsOf(c.object(call.Fun)) {
		if !c.forwards(call) {
			break
		}
		for _, v := range c.stringsIn(c.passed(call, format), nil) {
			if v.IsField() || slices.Contains(params, v) {
				formats = append(formats, formatVar{v, format.wraps})
			}
		}
	}
	return formats
}

// passed returns the expressions that a call may give for a format.
func (c *formatChecker) passed(call *ast.CallExpr, format formatVar) []ast.Expr {
	if method, ok := call.Fun.(*ast.SelectorExpr); ok && format.IsField() {
		return c.fieldOf(method.X, format.Var)
	}
	if i := slices.Index(printParameters(c.object(call.Fun)), format.Var); i >= 0 && i < len(call.Args) {
		return call.Args[i : i+1]
	}
	return nil
}

// check returns what is wrong with a call. It leaves direct calls of package fmt to go vet.
func (c *formatChecker) check(call *ast.CallExpr) (faults []string) {
	function := c.object(call.Fun)
	formats := c.formatsOf(function)
	if formats == nil || inFmt(function) || c.forwards(call) {
		return nil
	}
	var args []any
	for _, arg := range call.Args[min(len(call.Args), len(printParameters(function))-1):] {
		args = append(args, standInFor(c.TypeOf(arg)))
	}
	for _, format := range formats {
		for _, written := range c.texts(c.passed(call, format)...) {
			text := fmt.Sprintf(written, args...)
			if format.wraps {
				text = fmt.Errorf(written, args...).Error()
			}
			if strings.Contains(text, "%!") {
				faults = append(faults, fmt.Sprintf("the message comes out as %q", text))
			}
		}
	}
	slices.Sort(faults)
	return slices.Compact(faults)
}
