# What offices write in their lists, beyond the labels of the pack. Entries are separated by "|". Letter case, and
# missing accents, never matter. A word with two usual meanings is left out, so that a person is asked.

# Headings, by collection and field. "*" is for every collection that has the field. Abbreviations and wordings such as
# "Họ tên cán bộ thụ lý" for "Người xử lý" need no entry: see simplify in usual.go.
headings:
  "*":
    Thon: Thôn | Xóm | Bản | Ấp | Buôn | Khóm | Khu phố | Tổ dân phố | TDP | Thôn, xóm | Thôn, bản | Thôn/TDP | Địa bàn
    BoPhan: >-
      Bộ phận xử lý | Bộ phận thực hiện | Bộ phận chủ trì | Bộ phận phụ trách | Bộ phận chuyên môn | Cơ quan chủ trì |
      Cơ quan thực hiện | Cơ quan xử lý | Bộ phận được giao | Bộ phận tham mưu
    NguoiLam: >-
      Người xử lý | Người thực hiện | Người phụ trách | Người được giao | Người chủ trì | Người tham mưu | Giao cho |
      Phân công | Phụ trách | Người xử lý chính | Người được phân công | Người chịu trách nhiệm | Người nhận việc
    PhoiHop: Phối hợp | Người phối hợp | Phối hợp thực hiện | Phối hợp xử lý
    NguoiVaoSo: Cán bộ tiếp nhận | Người tiếp nhận | Người nhập | Văn thư
    TrangThai: >-
      Trạng thái xử lý | Trạng thái thực hiện | Trạng thái công việc | Trạng thái hoàn thành | Mức độ hoàn thành |
      Đánh giá tiến độ
    Han: >-
      Thời hạn | Hạn xử lý | Hạn hoàn thành | Hạn thực hiện | Hạn báo cáo | Hạn chót | Hạn cuối | Hạn nộp |
      Hạn trả lời |
      Ngày hết hạn | Ngày đến hạn | Ngày phải hoàn thành | Ngày dự kiến hoàn thành | Dự kiến hoàn thành | Deadline
    NgayXong: Ngày xong | Ngày hoàn thành thực tế | Ngày thực tế hoàn thành | Ngày đã hoàn thành | Ngày trả lời
    NgayVanBan: Ngày ban hành | Ngày ký | Ngày phát hành | Ngày văn bản giao | Ngày ban hành văn bản
    SoVanBan: >-
      Số, ký hiệu | Số, ký hiệu văn bản | Số văn bản | Số hiệu | Số hiệu văn bản | Ký hiệu | Số công văn |
      Số văn bản giao
    SoChungThuc: Số CT | Số thứ tự/số chứng thực | Số vào sổ | Số sổ
    NgayChungThuc: Ngày CT | Ngày ký | Ngày thực hiện | Ngày vào sổ
    NguoiYeuCau: Người yêu cầu chứng thực | Người đề nghị | Người chứng thực chữ ký | Người dân
    NguoiKy: Người ký chứng thực | Người thực hiện chứng thực | Lãnh đạo ký | Người ký duyệt
    NguoiThu: Người thu | Người thu tiền | Cán bộ tiếp nhận
    Phi: >-
      Thành tiền | Tiền phí | Mức phí | Mức thu | Phí thu | Tiền thu | Số tiền thu | Tổng tiền | Tổng phí | Thu phí |
      Phí chứng thực | Lệ phí chứng thực | Lệ phí/phí | Tiền lệ phí
    SoDienThoai: Điện thoại liên hệ | Số điện thoại liên hệ | Số liên lạc | Điện thoại liên lạc | Số di động
    DiaChi: Địa chỉ liên hệ | Chỗ ở | Nơi ở hiện nay | Hộ khẩu thường trú | Địa chỉ cư trú | Cư trú
  dossiers:
    MaHoSo: Số phiếu | Số phiếu hẹn | Mã phiếu | Số giấy hẹn | Mã tra cứu | Số hồ sơ
    TenTTHC: Nội dung hồ sơ | Loại hồ sơ | Loại thủ tục | Tên hồ sơ | Nội dung yêu cầu | Nội dung yêu cầu giải quyết
    ChuHoSo: Người đề nghị | Người yêu cầu | Cá nhân, tổ chức | Người đứng tên | Người dân
    MaDoiTuong: Số giấy tờ | Mã định danh | Số ĐDCN | Số thẻ căn cước | CCCD/ĐDCN
    DiaChi: Địa chỉ chủ hồ sơ
    NgayTiepNhan: Nhận hồ sơ | Tiếp nhận | Ngày vào sổ
    NgayHenTra: Hẹn trả kết quả | Ngày hẹn trả kết quả | Hạn trả kết quả | Ngày hết hạn | Thời hạn
    NgayKetThucXuLy: Ngày có kết quả | Ngày xong | Ngày ký kết quả
    NgayTra: Ngày trả | Ngày nhận kết quả | Ngày trả thực tế | Ngày thực trả | Trả kết quả
    TrangThaiHoSo: Trạng thái xử lý | Trạng thái hồ sơ
    KenhThucHien: Hình thức nộp | Hình thức tiếp nhận | Hình thức | Kênh nộp | Kênh tiếp nhận | Hình thức nộp hồ sơ
    GiaoCho: Người phụ trách | Người được giao
    SoBienLai: Số biên lai | Biên lai
  tasks:
    So: Mã công việc | Mã việc | Số nhiệm vụ | Mã nhiệm vụ
    NoiDung: >-
      Nội dung nhiệm vụ | Nội dung công việc | Nhiệm vụ | Công việc | Nhiệm vụ được giao | Công việc được giao |
      Nội dung giao | Nội dung chỉ đạo | Nhiệm vụ cụ thể | Nội dung thực hiện | Đầu việc | Việc cần làm |
      Nhiệm vụ giao |
      Nội dung giao việc | Nhiệm vụ trọng tâm | Nội dung nhiệm vụ được giao
    BoPhan: Chủ trì
    NguoiGiao: Lãnh đạo giao | Lãnh đạo chỉ đạo | Người chỉ đạo | Lãnh đạo phụ trách | Người giao việc
    NgayGiao: Ngày giao việc | Ngày giao nhiệm vụ | Ngày bắt đầu | Ngày chỉ đạo | Ngày phân công
    Han: Thời gian hoàn thành | Thời gian thực hiện
    CoQuan: Cấp giao | Cơ quan giao nhiệm vụ | Cơ quan chỉ đạo
    KetQua: Kết quả thực hiện | Kết quả xử lý | Kết quả đạt được
    SanPham: Sản phẩm | Sản phẩm đầu ra | Sản phẩm dự kiến | Kết quả đầu ra
    SoVanBan: Văn bản chỉ đạo | Văn bản giao nhiệm vụ | Văn bản giao việc | Căn cứ | Theo văn bản
  documents:
    So: Số văn bản đến | Số vào sổ | Số công văn đến | Số thứ tự đến
    NgayDen: Ngày văn bản đến | Ngày nhận văn bản | Ngày vào sổ | Ngày công văn đến
    CoQuan: Nơi gửi | Cơ quan gửi | Nơi ban hành | Đơn vị gửi | Đơn vị ban hành | Nơi phát hành | Cơ quan phát hành
    Loai: Loại | Thể loại | Hình thức văn bản
    TrichYeu: >-
      Nội dung | Nội dung văn bản | Trích yếu văn bản | Trích yếu nội dung văn bản | Nội dung trích yếu | Về việc |
      Tên loại và trích yếu nội dung văn bản | Tên loại và trích yếu nội dung | Tên loại và trích yếu | Tóm tắt nội dung
    DoKhan: Mức độ khẩn | Mức khẩn
    BoPhan: Đơn vị hoặc người nhận | Nơi nhận | Chuyển cho | Đơn vị, người nhận
    YKien: Ý kiến | Ý kiến lãnh đạo | Bút phê | Chỉ đạo | Ý kiến xử lý | Ý kiến chỉ đạo của lãnh đạo
  letters:
    So: Số đơn | Mã đơn | Số vào sổ | Số đến
    NguoiGui: Người gửi đơn | Người viết đơn | Người đứng đơn | Chủ đơn | Người khiếu nại, tố cáo | Người có đơn
    NgayNhan: Ngày nhận đơn | Ngày vào sổ | Ngày đến
    Loai: Phân loại | Phân loại đơn | Loại | Loại đơn thư | Phân loại đơn thư
    NoiDung: Nội dung đơn | Nội dung đơn thư | Tóm tắt nội dung đơn | Nội dung vụ việc | Trích yếu | Nội dung tóm tắt
    TraLoi: Kết quả | Kết quả xử lý | Nội dung trả lời | Kết quả xử lý đơn
  petitions:
    MaNguon: Số phiếu | Mã phiếu | Mã PAKN | Số vào sổ
    NguoiGui: Người phản ánh, kiến nghị | Người kiến nghị | Người dân | Người báo | Cử tri
    NoiDung: >-
      Nội dung phản ánh | Nội dung kiến nghị | Nội dung phản ánh, kiến nghị | Phản ánh, kiến nghị | Tóm tắt nội dung |
      Ý kiến, kiến nghị | Nội dung ý kiến | Phản ánh
    DiaDiem: Nơi xảy ra | Vị trí | Khu vực | Địa điểm phản ánh | Địa điểm xảy ra
    Kenh: Kênh tiếp nhận | Hình thức tiếp nhận | Hình thức | Nguồn | Nguồn tiếp nhận | Kênh phản ánh
    LinhVuc: Lĩnh vực phản ánh | Chủ đề | Nhóm vấn đề
    NgayTiepNhan: Ngày phản ánh | Ngày gửi | Ngày vào sổ
    HanGiaiQuyet: Thời hạn | Hạn trả lời | Ngày hết hạn
    NgayGiaiQuyet: Ngày trả lời | Ngày xong
    CanBoXuLy: Người phụ trách | Người được giao
    TraLoi: Kết quả | Kết quả xử lý | Nội dung trả lời | Kết quả trả lời
    HaiLong: Hài lòng | Đánh giá của người dân
  copies:
    GiayTo: >-
      Loại giấy tờ | Giấy tờ chứng thực | Giấy tờ, văn bản | Bản chính | Văn bản chứng thực | Nội dung chứng thực |
      Loại văn bản | Giấy tờ được chứng thực | Loại giấy tờ, văn bản
    SoTrang: Số trang | Trang | Số tờ
    SoBan: Số bản sao | Số lượng | Số lượng bản | Số lượng bản sao | Số bản chứng thực | SL
  signatures:
    SoGiayTo: CCCD | Số CCCD | CMND/CCCD | Số CMND/CCCD | Số định danh | Số căn cước | Giấy tờ tùy thân | Số giấy tờ
    GiayTo: Loại giấy tờ | Giấy tờ, văn bản | Nội dung chứng thực | Văn bản chứng thực | Giấy tờ chứng thực
  transactions:
    BenA: Bên chuyển nhượng | Bên bán | Bên tặng cho | Bên ủy quyền | Bên thứ nhất | Người yêu cầu chứng thực
    BenB: Bên nhận chuyển nhượng | Bên mua | Bên nhận | Bên được ủy quyền | Bên thứ hai
    SoGiayToA: CCCD bên A | Số CCCD bên A | Số định danh bên A
    SoGiayToB: CCCD bên B | Số CCCD bên B | Số định danh bên B
    GiayTo: Tên hợp đồng | Hợp đồng, giao dịch | Loại hợp đồng | Nội dung giao dịch | Loại hợp đồng, giao dịch
  meetings:
    Ten: Cuộc họp | Nội dung cuộc họp | Nội dung họp | Nội dung | Hội nghị
    Ngay: Ngày | Ngày tổ chức
    DiaDiem: Nơi họp | Địa điểm họp
    ChuTri: Người chủ trì | Chủ tọa
    ThuKy: Người ghi biên bản
    PhoiHop: Thành phần | Thành phần tham dự | Người dự
  hamlets:
    Ten: >-
      Thôn | Xóm | Bản | Ấp | Buôn | Khu phố | Tổ dân phố | Thôn, tổ dân phố | Thôn, bản | Thôn, xóm | Thôn/TDP
    TruongThon: Trưởng thôn | Trưởng xóm | Trưởng bản | Trưởng ấp | Tổ trưởng | Trưởng khu phố | Tổ trưởng tổ dân phố
    SoDienThoai: Điện thoại | SĐT | Số ĐT | Di động
    SoHo: Tổng số hộ | Hộ | Số hộ dân | Số hộ gia đình
    SoKhau: Số khẩu | Nhân khẩu | Khẩu | Dân số | Tổng số nhân khẩu | Tổng số khẩu | Số dân
    PhuTrach: Phụ trách | Người phụ trách địa bàn

# Headings that could mean several things. They are proposed for a field only if most cells below them fit it.
vague:
  documents:
    NgayVanBan: Ngày tháng | Ngày tháng năm
    DoKhan: Mức độ | Tính chất

# Words, by code list and code. "Đã", "rồi" and remarks on timeliness need no entry: see usualMeaning in usual.go.
words:
  TrangThaiNhiemVu:
    new: >-
      Mới | Đã giao | Chưa thực hiện | Chưa triển khai | Chưa làm | Chưa bắt đầu | Chưa nhận | Chưa xử lý |
      Chờ thực hiện
    accepted: Đã nhận việc | Đã tiếp nhận
    doing: >-
      Đang thực hiện | Đang triển khai | Đang xử lý | Đang giải quyết | Đang tiến hành | Đang hoàn thiện | Đang TH |
      Chưa hoàn thành | Chưa xong | Chưa HT | Đang triển khai thực hiện | Hoàn thành một phần | Dở dang | Chậm tiến độ |
      Thực hiện thường xuyên | Thường xuyên
    approval: Chờ phê duyệt | Đã trình | Đang trình | Trình ký | Đang trình ký | Chờ ký | Trình duyệt | Đã trình duyệt
    done: >-
      Hoàn thành | Xong | Hoàn tất | HT | Đã thực hiện | Thực hiện xong | Làm xong | Đã xử lý | Xử lý xong |
      Đã giải quyết | Hoàn thành tốt | Hoàn thành xong | Completed
    paused: Tạm hoãn | Hoãn | Tạm ngưng | Tạm ngừng | Tạm dừng thực hiện
    passed: Chuyển đi | Chuyển đơn vị khác | Chuyển nơi khác | Chuyển cơ quan khác
  TrangThaiVanBan:
    new: Mới | Mới nhận | Đã nhận | Đã tiếp nhận | Chưa xử lý | Chờ xử lý | Chưa chuyển | Đã vào sổ | Chưa giải quyết
    assigned: >-
      Đang xử lý | Đang giải quyết | Đang thực hiện | Đã chuyển | Đã giao | Đã phân công | Chuyển xử lý |
      Chưa hoàn thành | Chưa xong
    done: >-
      Hoàn thành | Xong | Xử lý xong | Đã giải quyết | Giải quyết xong | Đã trả lời | Đã thực hiện | Hoàn tất | Đã XL
    kept: Lưu | Để biết | Xem để biết | Lưu hồ sơ | Lưu văn thư | Lưu tham khảo | Nhận để biết
  TrangThaiDon:
    new: Mới | Đã nhận | Đã tiếp nhận | Mới tiếp nhận | Chưa giải quyết | Chưa xử lý | Chờ xử lý | Chờ giải quyết
    assigned: Đã giao | Đã giao xử lý
    doing: Đang xử lý | Đang xác minh | Đang thụ lý | Đã thụ lý | Đang xem xét | Đang thực hiện | Chưa xong | Đang GQ
    resolved: >-
      Giải quyết xong | Đã xử lý | Xử lý xong | Đã trả lời | Hoàn thành | Xong | Hòa giải thành | Đã GQ | Hoàn tất
    passed: >-
      Chuyển cấp trên | Chuyển đơn | Chuyển cơ quan có thẩm quyền | Chuyển cấp có thẩm quyền | Chuyển tỉnh |
      Chuyển huyện
    kept: Lưu | Lưu đơn | Xếp lưu | Xếp lưu đơn | Lưu theo dõi
  TrangThaiPhanAnh:
    received: Mới | Mới nhận | Mới tiếp nhận | Tiếp nhận | Đã nhận | Chưa xử lý | Chờ xử lý | Chưa giải quyết
    assigned: Đã phân công | Đã giao | Đã chuyển xử lý
    processing: >-
      Đang giải quyết | Đang thực hiện | Đang xác minh | Đang khắc phục | Đang kiểm tra | Chưa hoàn thành | Chưa xong
    supplement: Chờ bổ sung | Cần bổ sung
    forwarded: Chuyển cấp trên | Chuyển cơ quan có thẩm quyền | Chuyển cấp có thẩm quyền | Chuyển cơ quan khác
    refused: Từ chối | Không tiếp nhận
    resolved: >-
      Đã xử lý | Xử lý xong | Giải quyết xong | Hoàn thành | Xong | Đã trả lời | Đã khắc phục | Hoàn tất | Đã XL | Đã GQ
    closed: Đóng | Kết thúc
  TrangThaiHoSo:
    "1": Chờ tiếp nhận | Mới nộp | Chưa tiếp nhận
    "2": Tiếp nhận | Mới tiếp nhận | Đã nhận | Mới nhận | Chờ xử lý | Chưa xử lý | Chưa giải quyết
    "3": Từ chối | Từ chối tiếp nhận | Không tiếp nhận
    "4": >-
      Đang giải quyết | Đang thụ lý | Đang thực hiện | Đang thẩm định | Chờ ký | Trình ký | Đang trình ký | Chưa xong |
      Chưa hoàn thành | Đang GQ | Đang XL
    "5": Chờ bổ sung | Yêu cầu bổ sung | Bổ sung hồ sơ | Cần bổ sung | Chờ bổ sung hồ sơ | Thiếu giấy tờ | Bổ sung
    "6": Chờ nộp thuế | Chờ nộp phí | Chờ thanh toán | Chờ thực hiện nghĩa vụ tài chính
    "7": Rút hồ sơ | Đã rút | Xin rút | Công dân rút | Công dân rút hồ sơ | Xin rút hồ sơ
    "8": Dừng | Dừng giải quyết
    "9": >-
      Đã giải quyết | Giải quyết xong | Xử lý xong | Đã xử lý | Có kết quả | Chờ trả | Chờ trả kết quả | Hoàn thành |
      Xong | Đã GQ
    "10": Đã trả | Trả kết quả | Đã trả KQ | Đã nhận kết quả | Đã trả dân | Đã trả hồ sơ cho công dân
  KenhThucHien:
    "1": Tại quầy | Nộp trực tiếp | Một cửa | Tại bộ phận một cửa
    "2": Nộp trực tuyến | Qua mạng | DVC | DVC trực tuyến | Dịch vụ công trực tuyến | Cổng DVC | Toàn trình | Một phần
    "3": Bưu điện | Qua bưu điện | Qua bưu chính | BCCI | Bưu chính công ích
  LoaiDoiTuong:
    "0": Cá nhân | Người dân
    "1": Công ty
  LoaiDon:
    complaint: Đơn khiếu nại
    denunciation: Đơn tố cáo | TC
    request: >-
      Kiến nghị | Đề nghị | Phản ánh | Kiến nghị, phản ánh | Phản ánh, kiến nghị | Đơn kiến nghị | Đơn đề nghị |
      Đơn phản ánh | Đơn kiến nghị, phản ánh | KNPA | PAKN
  LoaiVanBan: {Công văn: CV, Quyết định: QĐ, Kế hoạch: KH, Thông báo: TB, Công điện: CĐ, Giấy mời: GM}
  DoKhan: {Thường: Bình thường, Hỏa tốc: Hoả tốc}
  LoaiGiaoDich: {GiaoDich: Hợp đồng | Giao dịch, SuaDoi: Sửa đổi | Bổ sung | Hủy bỏ, SuaLoi: Sửa lỗi}
