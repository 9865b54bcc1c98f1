//go:build integration

package daemon_test

import (
	"fmt"
	"net/http"
	"testing"
)

func TestThePartysHeadSeesDirectivesButNoneByOfficerAndAnswersNothing(t *testing.T) {
	t.Parallel()
	d, admin := startKind(t, "office")
	d.Engine().Figures().Wait()
	chairman := admin.hires(object{"name": "Người Mẫu Một", "roles": []string{"lanh-dao"}})
	head := admin.hires(object{"name": "Người Mẫu Hai", "roles": []string{"dang-mat-tran"}})
	draft := object{
		"text": "Trả kết quả đúng hẹn", "owner": "Văn phòng", "issued": "2025-07-01", "deadline": "2025-09-01",
		"units": []string{}, "aims": []object{{"figure": "dossiers.on_time", "target": 95}},
	}
	toAll := chairman.ask("POST", "directives", draft)["id"]
	draft["issued"], draft["by"], draft["units"] = "2025-07-02", "officer", []string{"nguoi-mau"}
	toOne := chairman.ask("POST", "directives", draft)["id"]

	listed := head.ask("GET", "overview/directives?limit=1", nil)["directives"].([]any)
	if len(listed) != 1 || listed[0].(object)["id"] != toAll {
		t.Errorf("she sees %v; want the directive to the whole office", listed)
	}
	head.gets(http.StatusOK, "GET", fmt.Sprint("overview/directives/", toAll), nil)
	head.gets(http.StatusForbidden, "GET", fmt.Sprint("overview/directives/", toOne), nil)
	head.gets(http.StatusForbidden, "POST", "asks/x/replies", object{"text": "Đồng ý"})
	head.gets(http.StatusForbidden, "POST", "rules/seen", nil)
	head.gets(http.StatusForbidden, "PUT", "roadmap/x/trouble", object{"text": "Sai"})
}
