package directives_test

import (
	"testing"

	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestOnlyAnOfficesOwnOfficerGetsATask(t *testing.T) {
	officers := []string{"Nguyễn Thị Lan"}
	office := &directives.Book{}
	if _, task, ok := office.OwnerTask("d1", "nguyen thi lan", officers); !ok || task["TuChiDao"] != "d1" {
		t.Errorf("an officer's task is %v, %v", task, ok)
	}
	if _, _, ok := office.OwnerTask("d1", "Công an xã", officers); ok {
		t.Error("an owner who is no officer got a task")
	}
	province := &directives.Book{SaveIn: testkit.NewWorld(t).Province("03646").SaveIn}
	if _, _, ok := province.OwnerTask("d1", "Nguyễn Thị Lan", officers); ok {
		t.Error("a province's directive made a task")
	}
}
