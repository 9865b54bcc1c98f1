package ranking

// These lists are model-written, from general knowledge of Vietnamese.

// abbreviations has only those that are no syllable, and have one usual meaning.
var abbreviations = map[string]string{
	"ubnd": "ủy ban nhân dân", "hdnd": "hội đồng nhân dân", "mttq": "mặt trận tổ quốc", "tand": "tòa án nhân dân",
	"tandtc": "tòa án nhân dân tối cao", "vks": "viện kiểm sát", "vksnd": "viện kiểm sát nhân dân",
	"cand": "công an nhân dân", "dbqh": "đại biểu quốc hội", "csgt": "cảnh sát giao thông", "tp": "thành phố",
	"bhyt": "bảo hiểm y tế", "bhxh": "bảo hiểm xã hội", "bhtn": "bảo hiểm thất nghiệp", "btxh": "bảo trợ xã hội",
	"gcn": "giấy chứng nhận", "qsd": "quyền sử dụng", "qsdd": "quyền sử dụng đất", "bds": "bất động sản",
	"gcnqsdd": "giấy chứng nhận quyền sử dụng đất", "gpmb": "giải phóng mặt bằng", "gpxd": "giấy phép xây dựng",
	"cccd": "căn cước công dân", "cmnd": "chứng minh nhân dân", "gplx": "giấy phép lái xe", "gks": "giấy khai sinh",
	"dk": "đăng ký", "dkkh": "đăng ký kết hôn", "dkks": "đăng ký khai sinh", "dkkd": "đăng ký kinh doanh",
	"tthc": "thủ tục hành chính", "vphc": "vi phạm hành chính", "dvc": "dịch vụ công", "tgpl": "trợ giúp pháp lý",
	"nld": "người lao động", "nsdld": "người sử dụng lao động", "hdld": "hợp đồng lao động", "dn": "doanh nghiệp",
	"cbcc": "cán bộ công chức", "ccvc": "công chức viên chức", "htx": "hợp tác xã", "tnhh": "trách nhiệm hữu hạn",
	"nvqs": "nghĩa vụ quân sự", "dqtv": "dân quân tự vệ", "pccc": "phòng cháy chữa cháy", "antt": "an ninh trật tự",
	"attp": "an toàn thực phẩm", "kcb": "khám bệnh chữa bệnh", "dtts": "dân tộc thiểu số", "nkt": "người khuyết tật",
	"dbkk": "đặc biệt khó khăn", "nsnn": "ngân sách nhà nước", "tncn": "thu nhập cá nhân", "gtgt": "giá trị gia tăng",
	"tnhs": "trách nhiệm hình sự", "blds": "bộ luật dân sự", "blhs": "bộ luật hình sự", "blld": "bộ luật lao động",
	"bltths": "bộ luật tố tụng hình sự", "blttds": "bộ luật tố tụng dân sự", "hngd": "hôn nhân và gia đình",
	"qppl": "quy phạm pháp luật", "thcs": "trung học cơ sở", "thpt": "trung học phổ thông", "vn": "việt nam",
	"nd": "nghị định", "qd": "quyết định", "nq": "nghị quyết", "ttlt": "thông tư liên tịch", "ko": "không",
}

// fillers make a sentence a question, and say nothing about its subject.
const fillers = `được quy định như thế nào, được quy định thế nào, được quy định ra sao, quy định như thế nào,
	quy định thế nào, như thế nào, thế nào, như nào, ra sao, làm sao, làm thế nào, tại sao, vì sao, là gì, làm gì, gì,
	nào, ai, ở đâu, từ đâu, khi nào, bao giờ, bao nhiêu, bao lâu, hay không, đúng không, phải không, được không,
	có được, có phải, có cần, có bị, có thể, có, thì, là, mà, những, các, của, và, hay, nếu, sẽ, nhưng, xin hỏi,
	cho hỏi, cho tôi hỏi, tôi muốn, vui lòng, hiện nay, mới nhất, theo quy định`

// accentedFillers count only with their accents, since "vay", "toi" and "van" are also a loan, a crime and a text.
const accentedFillers = `đâu, mấy, vẫn, vậy, muốn, cần, tôi, mình, ạ, nhé`

// layWords has everyday phrases, each with the law's words for it. A question is searched for both.
const layWords = `bao lâu: thời hạn, mấy ngày: thời hạn, bao nhiêu ngày: thời hạn, bao nhiêu tiền: mức,
	mất phí: lệ phí, giấy tờ gì: hồ sơ, là gì: giải thích từ ngữ, bị cấm: nghiêm cấm,
	sổ đỏ: giấy chứng nhận quyền sử dụng đất, sổ hồng: giấy chứng nhận quyền sở hữu nhà ở, sang tên: chuyển quyền,
	bán đất: chuyển nhượng quyền sử dụng đất, mua đất: chuyển nhượng quyền sử dụng đất, thổ cư: đất ở,
	đền bù: bồi thường, bắt đền: bồi thường, xây nhà: xây dựng nhà ở, hàng xóm: liền kề, ly dị: ly hôn,
	đám cưới: kết hôn, lấy vợ: kết hôn, lấy chồng: kết hôn, độc thân: tình trạng hôn nhân, bố mẹ: cha mẹ,
	ba mẹ: cha mẹ, đẻ con: sinh con, em bé: trẻ em, trẻ con: trẻ em, vị thành niên: chưa thành niên, có bầu: mang thai,
	qua đời: chết, chứng tử: khai tử, đổi tên: thay đổi tên, đổi họ: thay đổi họ, làm lại: cấp lại, ở nhà: tại nhà,
	hộ khẩu: thường trú, cắt khẩu: xóa đăng ký thường trú, photo: bản sao, sao y: chứng thực bản sao,
	bản gốc: bản chính, làm thay: ủy quyền, qua mạng: trực tuyến, online: trực tuyến, visa: thị thực,
	passport: hộ chiếu, việt kiều: người việt nam định cư ở nước ngoài, người già: người cao tuổi, tàn tật: khuyết tật,
	ma chay: mai táng, chôn cất: mai táng, đám tang: mai táng, đi bộ đội: nhập ngũ, đi lính: nhập ngũ,
	đi tù: chấp hành án phạt tù, tù nhân: phạm nhân, đuổi việc: sa thải, nghỉ việc: thôi việc, về hưu: nghỉ hưu,
	nghỉ đẻ: thai sản, nghỉ phép: nghỉ hằng năm, bằng lái: giấy phép lái xe, đi kiện: khởi kiện,
	viện phí: chi phí khám bệnh chữa bệnh, khám chữa bệnh: khám bệnh chữa bệnh, trưởng bản: trưởng thôn,
	chủ tịch xã: chủ tịch ủy ban nhân dân cấp xã`
