package api

import (
	"context"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/records/schema"
)

const sessionHeader = "X-Vungxa-Session"

// cookieName returns the name of a session's cookie. It contains the port, or Config.Cookies, because cookies ignore
// ports, and the session's tag, because a browser's tabs share cookies.
func (s *server) cookieName(tag string) string { return s.cookiePrefix() + tag }

func (s *server) cookiePrefix() string { return CookiePrefix(s.Cookies) }

// CookiePrefix returns the prefix of the session cookies' names for a value of Config.Cookies.
func CookiePrefix(cookies string) string { return "vungxa_" + cookies + "_" }

func (s *server) cookie(ctx context.Context, tag, value string) http.Cookie {
	c := http.Cookie{Name: s.cookieName(tag), Value: value, Path: "/", HttpOnly: true, SameSite: http.SameSiteStrictMode}
	c.Secure = s.overHTTPS(ctx)
	if value == "" {
		c.MaxAge = -1
	}
	return c
}

type sessionKey struct{}

func sessionOf(ctx context.Context) *auth.Session {
	s, _ := ctx.Value(sessionKey{}).(*auth.Session)
	return s
}

// requireSession admits only requests with both the cookie and the header of a session.
func (s *server) requireSession(ctx huma.Context, steps []auth.Step, next func(huma.Context)) {
	r, w := humago.Unwrap(ctx)
	tag, secret, _ := strings.Cut(r.Header.Get(sessionHeader), ".")
	p := auth.Proof{Tag: tag, Secret: secret}
	if c, err := r.Cookie(s.cookieName(tag)); err == nil {
		p.Cookie = c.Value
	}
	session, err := s.Auth.Check(p)
	if err == nil {
		err = s.checkStep(session, steps)
	}
	if err != nil {
		s.noteEndedSession(ctx.Context(), tag)
		writeProblem(w, r, err)
		return
	}
	ctx = huma.WithContext(ctx, route.WithActor(ctx.Context(), session.Officer.ID))
	next(huma.WithValue(ctx, sessionKey{}, session))
}

func (s *server) rightsOf(ctx context.Context) []schema.Right {
	if p := programOf(ctx); p != nil {
		return p.Rights
	}
	return s.officerRights(s.Auth.Officer(sessionOf(ctx)))
}

// officerRights returns the rights of an officer's roles, and the right to see residents if she was given it.
func (s *server) officerRights(o auth.Officer) []schema.Right {
	rights := s.Pack().Rights(o.Roles)
	if s.Office == nil || s.Office.Province || !slices.Contains(rights, schema.Read) {
		return rights
	}
	officer, _ := s.Office.Find(o.ID) // If the officers can't be read, withLimits refuses the request.
	if officer.SeesResidents {
		rights = append(rights, schema.SeeResidents)
	}
	return rights
}

// require returns a middleware that admits only officers with a right, and with the separate rights in also.
func (s *server) require(right schema.Right, also []schema.Right) middleware {
	return func(ctx huma.Context, next func(huma.Context)) {
		c, _ := s.Pack().Collection(ctx.Param("c"))
		trailOf(ctx.Context()).admitted(sessionOf(ctx.Context()).Officer, right)
		if rights := s.rightsOf(ctx.Context()); right != route.Anyone && !may(rights, right, c) {
			missing, refusal := right, error(route.ErrNoRight)
			switch {
			case programOf(ctx.Context()) != nil:
				refusal = errNotForToken
			case right == schema.SeeResidents || c != nil && c.Confidential && slices.Contains(rights, right):
				missing, refusal = schema.SeeResidents, withheldErrors[schema.SeeResidents]
			}
			trailOf(ctx.Context()).refused(string(missing))
			r, w := humago.Unwrap(ctx)
			writeProblem(w, r, refusal)
			return
		}
		limited, err := s.withLimits(ctx, also, c)
		if err != nil {
			r, w := humago.Unwrap(ctx)
			writeProblem(w, r, err)
			return
		}
		next(limited)
	}
}

// may reports whether rights suffice for an operation that needs right, on the collection c unless that is nil. In the
// settings, administrators see everything, and only they may write.
func may(rights []schema.Right, right schema.Right, c *schema.Collection) bool {
	if c != nil && visible.IsUnlisted(c) {
		return false
	}
	if c != nil && c.Confidential && !slices.Contains(rights, schema.SeeResidents) {
		return false
	}
	manages := slices.Contains(rights, schema.Manage)
	if c != nil && c.Place == schema.PlaceSettings && (manages || right == schema.Write) {
		return manages
	}
	return slices.Contains(rights, right)
}

type officerBody struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}

// SessionAnswer describes the signed-in officer and her rights.
type SessionAnswer struct {
	Officer     officerBody        `json:"officer"`
	PasswordSet bool               `json:"password_set"`
	ByCode      bool               `json:"by_code" doc:"A code has just signed them in: a password can be set without the old one."`
	Roles       list[string]       `json:"roles"`
	Rights      list[schema.Right] `json:"rights" enum:"read,write,figures,manage,residents" doc:"What needs another one is refused, and needn't be shown."`
	Withheld    []schema.Right     `json:"withheld,omitempty" enum:"export,delete,deleted,fee" nullable:"false" doc:"Refused too."`

	Leads bool   `json:"leads,omitempty" doc:"One of her roles leads the office."`
	Desk  string `json:"desk,omitempty" enum:"counter,specialist" doc:"The work that her pages are arranged for."`

	NextStep     string `json:"next_step,omitempty" enum:"second_factor,password,enrol" doc:"To be done before any work."`
	IdleSeconds  int    `json:"idle_seconds,omitempty" doc:"The session ends after this long without reported activity."`
	PrintedCodes *int   `json:"printed_codes,omitempty" doc:"How many are unused. Absent without a second factor."`
	StaleCodes   bool   `json:"stale_codes,omitempty" doc:"After a rollback, used printed codes may work again."`

	Shared bool `json:"shared,omitempty" doc:"Her shared password or a slip has signed her in, and is what she changes."`
	Reused bool `json:"reused,omitempty" doc:"Her password of this machine is also a shared one, and must be replaced."`
}

// as builds the response that describes a session's officer, with her current details and rights.
func (s *server) as(session *auth.Session) SessionAnswer {
	o := s.Auth.Officer(session)
	policy, _ := s.Auth.Policy()
	answer := SessionAnswer{
		Officer: officerBody{o.ID, o.Name}, PasswordSet: o.PasswordSet, ByCode: s.Auth.ByCode(session),
		Roles: o.Roles, Rights: s.officerRights(o), Leads: s.Pack().Oversees(o.Roles), Desk: s.Pack().Desk(o.Roles),
		NextStep: string(s.Auth.NextStep(session)), IdleSeconds: int(policy.Idle.Seconds()),
		Shared: s.Auth.UsesShared(session), Reused: s.Auth.IsReused(session),
	}
	if s.Office != nil {
		officer, _ := s.Office.Find(o.ID) // If the officers can't be read, every later request says so.
		answer.Withheld = officer.Withheld
	}
	if o.SecondFactorSet {
		answer.PrintedCodes, answer.StaleCodes = &o.PrintedCodes, o.StaleCodes
	}
	return answer
}

type signInBody struct {
	Code     string `json:"code,omitempty" maxLength:"64" doc:"A one-time code, or"`
	Officer  string `json:"officer,omitempty" maxLength:"64" doc:"an officer's id and"`
	Password string `json:"password,omitempty" doc:"the password."`
}

type signInInput struct {
	Body    signInBody
	source  string
	cookies []*http.Cookie
}

// Resolve implements huma.Resolver: it notes where the request came from.
func (in *signInInput) Resolve(ctx huma.Context) []error {
	r, _ := humago.Unwrap(ctx)
	in.source, in.cookies = source(r.RemoteAddr), r.Cookies()
	return nil
}

// source returns the key by which sign-in attempts are counted: an address, or for IPv6 its network, since one machine
// can use any number of addresses there.
func source(remote string) string {
	host, _, err := net.SplitHostPort(remote)
	if err != nil {
		return remote
	}
	ip, err := netip.ParseAddr(host)
	if err != nil || ip.Unmap().Is4() {
		return host
	}
	network, err := ip.Prefix(64)
	if err != nil {
		return host
	}
	return network.String()
}

type signedIn struct {
	Secret string `json:"secret" doc:"For the header X-Vungxa-Session; keep it in this tab only."`
	SessionAnswer
}

type signInOutput struct {
	SetCookie []http.Cookie `header:"Set-Cookie" hidden:"true"`
	Body      signedIn
}

type signOutOutput struct {
	SetCookie http.Cookie `header:"Set-Cookie" hidden:"true"`
}

type passwordBody struct {
	Password string `json:"password"`
	Current  string `json:"current,omitempty" doc:"Needed if a password is set."`
}

func (s *server) registerSession() {
	add := s.group(route.TagSessions, route.Everywhere)
	s.registerSessionSteps()
	op := route.Open(http.MethodPost, "/session", "sign-in", "Sign in by a one-time code or by a password.")
	op.MaxBodyBytes = maxSignIn
	add(route.Raw(op, s.signIn))
	add(route.New(route.Get("/session", route.Anyone, "session", "Who is signed in.").
		With(route.Policy{Steps: everyStep}),
		func(ctx context.Context, _ route.Caller, _ *struct{}) (SessionAnswer, error) {
			return s.as(sessionOf(ctx)), nil
		}))
	add(route.Raw(route.Delete("/session", route.Anyone, "sign-out", "Sign out.").
		With(route.Policy{Steps: everyStep}), s.signOut))
	op = route.Put("/session/password", route.Anyone, "set-password",
		"Set or change the password. Other sessions of the officer end.").
		With(route.Policy{Steps: []auth.Step{auth.StepPassword}})
	op.MaxBodyBytes = maxSignIn
	add(route.Raw(op, func(ctx context.Context, _ route.Caller, in *struct{ Body passwordBody }) (*struct{}, error) {
		return nil, s.Auth.SetPassword(ctx, sessionOf(ctx), in.Body.Password, in.Body.Current)
	}))
	add(route.New(route.Open(http.MethodGet, "/officers", "officers",
		"Who may sign in here. A protected machine lists nobody, nor does a proxy."),
		func(ctx context.Context, _ route.Caller, _ *struct{}) (list[officerBody], error) {
			out := list[officerBody]{}
			if s.hidesNames() || route.IsProxied(ctx) {
				return out, nil
			}
			for _, o := range s.Auth.Officers() {
				out = append(out, officerBody{o.ID, o.Name})
			}
			return out, nil
		}))
}

func (s *server) signIn(ctx context.Context, _ route.Caller, in *signInInput) (*signInOutput, error) {
	if err := s.whyRevoked(); err != nil {
		return nil, err
	}
	session, proof, err := s.open(ctx, in)
	s.noteSignIn(ctx, in.Body.Officer, session)
	if err != nil {
		return nil, err
	}
	return &signInOutput{
		SetCookie: append(s.stale(ctx, in.cookies), s.cookie(ctx, proof.Tag, proof.Cookie)),
		Body:      signedIn{proof.Tag + "." + proof.Secret, s.as(session)},
	}, nil
}

func (s *server) open(ctx context.Context, in *signInInput) (*auth.Session, auth.Proof, error) {
	b := in.Body
	switch {
	case b.Code != "" && b.Officer == "" && b.Password == "":
		return s.Auth.SignInByCode(in.source, b.Code)
	case b.Code == "" && b.Officer != "" && b.Password != "":
		return s.Auth.SignInByPassword(ctx, in.source, b.Officer, b.Password)
	}
	return nil, auth.Proof{}, node.Errorf(node.Invalid,
		"Hãy gửi hoặc mã đăng nhập, hoặc tên đăng nhập và mật khẩu.", "send either a code, or an officer and a password")
}

// stale returns cookies that delete those of ended sessions.
func (s *server) stale(ctx context.Context, cookies []*http.Cookie) []http.Cookie {
	var out []http.Cookie
	for _, c := range cookies {
		if tag, ok := strings.CutPrefix(c.Name, s.cookiePrefix()); ok && !s.Auth.Known(tag) {
			out = append(out, s.cookie(ctx, tag, ""))
		}
	}
	return out
}

func (s *server) signOut(ctx context.Context, _ route.Caller, _ *struct{}) (*signOutOutput, error) {
	session := sessionOf(ctx)
	s.Auth.SignOut(session)
	return &signOutOutput{s.cookie(ctx, session.Tag, "")}, nil
}
