package daemon

import (
	"github.com/vungxa/vungxa/node/auth"
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/office/dispatch"
)

func (d *Daemon) dispatchPart() part.Part {
	s := &dispatch.Service{
		Engine: d.engine, Pack: d.Pack, Scope: d.self.Config.Scopes[0], Now: d.opts.Now,
		InProvince: func() bool { return d.provinceName() != "" },
	}
	if province := d.self.Config.Province; province != nil {
		s.Province = &dispatch.Province{
			Code: province.Code, Joined: d.desk.JoinedCommunes, SaveIn: d.SaveIn, PutFile: d.attachments.Put,
			ApplyErasures: d.erasures().Apply,
			Erase:         d.newPrivacy(func() *auth.Auth { return d.signIn.Auth }).EraseProvinceDocument,
		}
	}
	return s.Part()
}
