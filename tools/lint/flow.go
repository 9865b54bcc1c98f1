package lint

import (
	"go/ast"
	"go/constant"
	"go/types"
	"iter"
	"slices"
)

// flow traces strings back to where they are written. It ignores the order of statements.
type flow struct {
	*types.Info
	values    map[types.Object][]ast.Expr // all that is assigned to a name; a function's body is a FuncLit
	arguments map[types.Object][]ast.Expr // all that is passed for a parameter
	following map[types.Object]bool       // the names that are being traced, since one may be assigned to itself
}

func newFlow(t *Tree, info *types.Info) *flow {
	c := &flow{info, map[types.Object][]ast.Expr{}, map[types.Object][]ast.Expr{}, map[types.Object]bool{}}
	for f := range t.Source {
		ast.Inspect(f.Go, c.noteValues)
	}
	return c
}

func (c *flow) noteValues(n ast.Node) bool {
	note := func(name, value ast.Expr) {
		if name, ok := name.(*ast.Ident); ok && c.ObjectOf(name) != nil {
			c.values[c.ObjectOf(name)] = append(c.values[c.ObjectOf(name)], value)
		}
	}
	switch n := n.(type) {
	case *ast.FuncDecl:
		if n.Body != nil {
			note(n.Name, &ast.FuncLit{Type: n.Type, Body: n.Body})
		}
	case *ast.AssignStmt:
		for i, name := range n.Lhs {
			note(name, n.Rhs[min(i, len(n.Rhs)-1)])
		}
	case *ast.CallExpr:
		if s, ok := c.TypeOf(n.Fun).(*types.Signature); ok {
			for i := range min(s.Params().Len(), len(n.Args)) {
				c.arguments[s.Params().At(i)] = append(c.arguments[s.Params().At(i)], n.Args[i])
			}
		}
	case *ast.ValueSpec:
		for i, value := range n.Values {
			note(n.Names[i], value)
		}
	}
	return true
}

// object returns what x or y.x names, and nil for any other expression.
func (c *flow) object(e ast.Expr) types.Object {
	switch e := e.(type) {
	case *ast.Ident:
		return c.ObjectOf(e)
	case *ast.SelectorExpr:
		return c.ObjectOf(e.Sel)
	}
	return nil
}

// stringsIn adds to found the string variables from which some expressions are made.
func (c *flow) stringsIn(expressions []ast.Expr, found []*types.Var) []*types.Var {
	for _, e := range expressions {
		for n := range ast.Preorder(e) {
			name, _ := n.(*ast.Ident)
			if v, ok := c.Uses[name].(*types.Var); ok && v.Type().String() == "string" && !slices.Contains(found, v) {
				found = c.stringsIn(c.values[v], append(found, v))
			}
		}
	}
	return found
}

// sources yields what a variable may have been given.
func (c *flow) sources(variable ast.Expr) iter.Seq[ast.Expr] {
	return func(yield func(ast.Expr) bool) {
		if name := c.object(variable); !c.following[name] {
			c.following[name] = true
			slices.Values(slices.Concat(c.values[name], c.arguments[name]))(yield)
			c.following[name] = false
		}
	}
}

// fieldOf returns a field's values in the literals from which a struct, or a table of structs, may come.
func (c *flow) fieldOf(e ast.Expr, field types.Object) (values []ast.Expr) {
	switch e := e.(type) {
	case *ast.IndexExpr:
		return c.fieldOf(e.X, field)
	case *ast.KeyValueExpr:
		if c.object(e.Key) == field {
			return []ast.Expr{e.Value}
		}
		return c.fieldOf(e.Value, field)
	case *ast.CompositeLit:
		if c.TypeOf(e) == nil {
			return nil
		}
		fields, isStruct := c.TypeOf(e).Underlying().(*types.Struct)
		for i, element := range e.Elts {
			if _, keyed := element.(*ast.KeyValueExpr); keyed || !isStruct {
				values = append(values, c.fieldOf(element, field)...)
			} else if i < fields.NumFields() && fields.Field(i) == field {
				values = append(values, element)
			}
		}
	}
	for source := range c.sources(e) {
		values = append(values, c.fieldOf(source, field)...)
	}
	return values
}

// texts returns the strings that some expressions may yield. What only the running program knows is "…".
func (c *flow) texts(expressions ...ast.Expr) (texts []string) {
	for _, e := range expressions {
		if value := c.Types[e].Value; value != nil && value.Kind() == constant.String {
			texts = append(texts, constant.StringVal(value))
			continue
		}
		switch e := e.(type) {
		case *ast.BinaryExpr:
			for _, left := range c.texts(e.X) {
				for _, right := range c.texts(e.Y) {
					texts = append(texts, left+right)
				}
			}
		case *ast.CallExpr:
			if len(e.Args) == 1 { // as in level.Fill("…")
				texts = append(texts, c.texts(e.Args[0])...)
			}
		case *ast.SelectorExpr:
			if field := c.object(e); !c.following[field] {
				c.following[field] = true
				texts = append(texts, c.texts(c.fieldOf(e.X, field)...)...)
				c.following[field] = false
			}
		case *ast.Ident:
			for source := range c.sources(e) {
				texts = append(texts, c.texts(source)...)
			}
		}
	}
	if texts == nil {
		return []string{"…"}
	}
	return texts
}
