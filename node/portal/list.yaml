# How lists that official systems export become values of dossiers; MAPPING.md beside package
# imports explains the keys. No official list of the columns was found: the names are those
# that such systems are seen to have, and an unknown code column is found by its codes.
collection: dossiers
time_zone: Asia/Ho_Chi_Minh
partial: true
key: {from: Mã hồ sơ}
names:
  Mã hồ sơ: [Số hồ sơ, Mã số hồ sơ, Mã HS, Số HS, Mã biên nhận, Số biên nhận, Mã tiếp nhận]
  Mã thủ tục: [Mã TTHC, Mã thủ tục hành chính]
  Thủ tục: [Tên thủ tục, Tên thủ tục hành chính, Thủ tục hành chính, Tên TTHC, TTHC, Tên dịch vụ công, Dịch vụ công]
  Chủ hồ sơ: [Tên chủ hồ sơ, Họ tên chủ hồ sơ, Người nộp, Người nộp hồ sơ, Tên người nộp, Họ tên người nộp, Họ tên, Họ và tên, Tên công dân, "Tổ chức, cá nhân", Cá nhân/Tổ chức]
  Số định danh: [Số định danh cá nhân, CCCD, Số CCCD, CMND/CCCD, CCCD/CMND, Số CMND/CCCD, Số CCCD/CMND, Căn cước, Số căn cước, Số giấy tờ, Mã đối tượng]
  Số điện thoại: [Điện thoại, SĐT, Số ĐT, Di động]
  Địa chỉ: [Địa chỉ chủ hồ sơ, Địa chỉ người nộp]
  Ngày tiếp nhận: [Thời gian tiếp nhận, Ngày nhận, Ngày nhận hồ sơ, Ngày tiếp nhận hồ sơ, Ngày nộp, Ngày nộp hồ sơ, Thời gian nộp]
  Ngày hẹn trả: [Ngày hẹn trả kết quả, Hẹn trả, Hạn trả, Hạn xử lý, Thời gian hẹn trả, Ngày hẹn]
  Ngày kết thúc xử lý: [Ngày kết thúc, Ngày xử lý xong, Ngày hoàn thành, Ngày có kết quả, Ngày giải quyết xong]
  Ngày trả kết quả: [Ngày trả, Thời gian trả kết quả]
  Trạng thái: [Trạng thái hồ sơ, Tình trạng, Tình trạng hồ sơ, Tình trạng xử lý, Trạng thái xử lý]
  Đơn vị tiếp nhận: [Cơ quan tiếp nhận, Nơi tiếp nhận, Đơn vị, Tên đơn vị, Cơ quan, Cơ quan thực hiện, Đơn vị thực hiện]
# No fee is read: the portal has collected it, and it must stay out of the office's cash.
columns:
  MaDonViTiepNhan: {from: Đơn vị tiếp nhận}
  MaTTHC: {from: Mã thủ tục}
  TenTTHC: {from: Thủ tục}
  ChuHoSo: {from: Chủ hồ sơ}
  MaDoiTuong: {from: Số định danh}
  SoDienThoai: {from: Số điện thoại}
  DiaChi: {from: Địa chỉ}
  NgayTiepNhan: {from: Ngày tiếp nhận}
  NgayHenTra: {from: Ngày hẹn trả}
  NgayKetThucXuLy: {from: Ngày kết thúc xử lý}
  NgayTra: {from: Ngày trả kết quả}
  TrangThaiHoSo: {from: Trạng thái}
