package dvcqg

import (
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
)

// seen returns an assumption that is based on a published client, in its file DVCQGIntegrationActionImpl.java. The
// portal's own specification wasn't found.
func seen(vi, en string) submit.Assumption {
	return submit.Assumption{
		Says: node.Text{VI: vi, EN: en}, Source: "VietOpenCPS/opencps-v2", Dated: "2020", Confidence: "S",
	}
}

func guessed(vi, en string) submit.Assumption {
	return submit.Assumption{Says: node.Text{VI: vi, EN: en}, Dated: "12/2026", Confidence: "?"}
}

var assumes = []submit.Assumption{
	guessed("Cổng hiện nay (từ 7/2025) vẫn có giao diện của năm 2020. Kiểu kết nối này chưa từng chạy với Cổng thật.",
		"Today's portal (since July 2025) still has the interface of 2020. This adapter has never run against the real one."),
	seen("Đăng nhập bằng username và password để lấy session. Mỗi yêu cầu là một POST có service, session, madonvi; error_code 0 là đã nhận.",
		"Signing in with username and password gives a session. Each request is one POST with service, session and madonvi; error_code 0 means accepted."),
	seen("DongBoHoSoMC với isUpdating False tạo hồ sơ dưới mã MaHoSo do bên gửi đặt.",
		"DongBoHoSoMC with isUpdating False files a dossier under the MaHoSo that the sender gives it."),
	seen("TraCuuHoSo với mahoso trả về một danh sách, rỗng nếu Cổng không có hồ sơ.",
		"TraCuuHoSo with mahoso answers with a list, which is empty if the portal doesn't have the dossier."),
	seen("Ngày giờ viết yyyyMMddHHmmss theo giờ Việt Nam, để trống nếu không có. Ngày tiếp nhận và ngày hẹn trả là bắt buộc.",
		"Moments are yyyyMMddHHmmss in Vietnam's time, and empty where there is none. The date of receipt and the due date are required."),
	seen("LoaiDoiTuong 1 là công dân, 2 là doanh nghiệp. Tệp, lệ phí và giấy tờ không bắt buộc, và không được gửi.",
		"LoaiDoiTuong is 1 for a citizen and 2 for an enterprise. Files, fees and papers are optional, and aren't sent."),
	guessed("Sau khi nhận, hồ sơ được xử lý tiếp trên Cổng. Kiểu kết nối này không gửi cập nhật (isUpdating True, CapNhatTienDoHoSoMC), không dùng các dịch vụ danh mục và hỏi đáp.",
		"Once filed, a dossier is worked on in the portal. The adapter sends no updates (isUpdating True, CapNhatTienDoHoSoMC), and uses neither the catalogues nor questions and answers."),
	guessed("Cổng nhận mã dạng VX01290-…, và nhận hồ sơ không có TenLinhVuc, TrichYeuHoSo, HinhThuc. Số của xã đi trong SoBienNhan.",
		"The portal takes codes such as VX01290-…, and dossiers without TenLinhVuc, TrichYeuHoSo and HinhThuc. The office's number goes in SoBienNhan."),
	guessed("Số của Cổng là MaHoSo ở dòng đầu của kết quả tra cứu; nếu không có thì là mã đã gửi.",
		"The portal's number is the MaHoSo in the first row of a look-up; without one, it is the code that was sent."),
	guessed("Mọi error_code khác 0 là từ chối, với lý do trong message. Không có bảng mã lỗi công khai.",
		"Any other error_code is a refusal, with its reason in message. No list of codes is public."),
	guessed("Hồ sơ đã tới thì tra cứu được trong thời gian chờ đã đặt. Nếu Cổng chậm hơn thế, nó có thể nhận cùng một mã hai lần.",
		"A dossier that has arrived can be looked up within the wait that is set. A portal that is slower than that may get the same code twice."),
}
