package lint

import (
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"iter"
	"reflect"
	"strings"
)

// A Message is a text in both languages, and the place where it is written.
type Message struct {
	Path   string
	Line   int
	VI, EN string
}

// Messages returns the bilingual texts of the program's Go code, in the order of the source. They are the values of
// two parameters, results, variables or fields that are named vi and en, or like titleVI and titleEN, and the tags vi
// and help of commands. A part of a text that only the running program knows is "…".
func Messages(t *Tree) ([]Message, error) {
	info, err := t.typeInfo()
	if err != nil {
		return nil, err
	}
	var all []Message
	for f := range t.Source {
		if top(f.Path) == "tools" || strings.Contains(f.Path, "/testkit/") {
			continue
		}
		for n := range ast.Preorder(f.Go) {
			for _, m := range messagesAt(info, f, n) {
				if strings.Trim(m.VI+m.EN, "…%svdq :;,.()\n") != "" { // Otherwise it only joins other texts.
					all = append(all, m)
				}
			}
		}
	}
	return all, nil
}

func messagesAt(info *types.Info, f *File, n ast.Node) (found []Message) {
	add := func(names []string, values []ast.Expr) {
		for _, pair := range paired(names, values) {
			found = append(found, Message{f.Path, f.Line(pair[0].Pos()), written(info, pair[0]), written(info, pair[1])})
		}
	}
	switch n := n.(type) {
	case *ast.Field:
		if n.Tag != nil {
			tag := reflect.StructTag(unquoted(n.Tag))
			return []Message{{f.Path, f.Line(n.Pos()), tag.Get("vi"), tag.Get("help")}}
		}
	case *ast.CallExpr:
		if s, ok := underlying(info, n.Fun).(*types.Signature); ok {
			add(namesOf(s.Params().Variables()), n.Args)
		}
	case *ast.CompositeLit:
		if s, ok := underlying(info, n).(*types.Struct); ok {
			add(namesOf(s.Fields()), n.Elts)
		}
	case *ast.AssignStmt:
		var names []string
		for _, variable := range n.Lhs {
			names = append(names, types.ExprString(variable))
		}
		add(names, n.Rhs)
	case *ast.FuncDecl:
		if s, ok := underlying(info, n.Name).(*types.Signature); ok {
			for inner := range ast.Preorder(n) {
				if result, ok := inner.(*ast.ReturnStmt); ok {
					add(namesOf(s.Results().Variables()), result.Results)
				}
			}
		}
	}
	return found
}

func namesOf(variables iter.Seq[*types.Var]) (names []string) {
	for v := range variables {
		names = append(names, v.Name())
	}
	return names
}

// underlying returns the underlying type of an expression, or of what it points at. It is nil if that isn't known.
func underlying(info *types.Info, e ast.Expr) types.Type {
	t := info.TypeOf(e)
	if pointer, ok := t.(*types.Pointer); ok {
		t = pointer.Elem()
	}
	if t == nil {
		return nil
	}
	return t.Underlying()
}

// paired returns the Vietnamese and the English values among those that are given for some names.
func paired(names []string, values []ast.Expr) (pairs [][2]ast.Expr) {
	given := map[string]ast.Expr{}
	for i, value := range values {
		if keyed, ok := value.(*ast.KeyValueExpr); ok {
			given[types.ExprString(keyed.Key)] = keyed.Value
		} else if i < len(names) {
			given[names[i]] = value
		}
	}
	for _, name := range names {
		english := "en"
		if stem, ok := strings.CutSuffix(name, "VI"); ok {
			english = stem + "EN"
		} else if name != "vi" {
			continue
		}
		if given[name] != nil && given[english] != nil {
			pairs = append(pairs, [2]ast.Expr{given[name], given[english]})
		}
	}
	return pairs
}

// written returns the constant parts of a string, also if it is joined or goes through a function like fmt.Sprintf.
func written(info *types.Info, e ast.Expr) string {
	if value := info.Types[e].Value; value != nil && value.Kind() == constant.String {
		return constant.StringVal(value)
	}
	switch e := ast.Unparen(e).(type) {
	case *ast.BasicLit:
		if e.Kind == token.STRING {
			return unquoted(e)
		}
	case *ast.BinaryExpr:
		return written(info, e.X) + written(info, e.Y)
	case *ast.CallExpr:
		if len(e.Args) > 0 {
			return written(info, e.Args[0])
		}
	}
	return "…"
}
