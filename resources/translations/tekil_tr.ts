<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="tr" sourcelanguage="en">
<context>
    <name>AccountClass</name>
    <message>
        <source>Bank</source>
        <translation>Banka</translation>
    </message>
    <message>
        <source>Funding</source>
        <translation>Fonlama</translation>
    </message>
    <message>
        <source>Clearing</source>
        <translation>Takas</translation>
    </message>
    <message>
        <source>Provider reserves</source>
        <translation>Sağlayıcı blokeleri</translation>
    </message>
    <message>
        <source>Receivables</source>
        <translation>Alacaklar</translation>
    </message>
    <message>
        <source>Customer accounts</source>
        <translation>Müşteri hesapları</translation>
    </message>
    <message>
        <source>Merchant accounts</source>
        <translation>İşyeri hesapları</translation>
    </message>
    <message>
        <source>Merchant collections</source>
        <translation>İşyeri tahsilatları</translation>
    </message>
    <message>
        <source>Suspense</source>
        <translation>Askı hesabı</translation>
    </message>
    <message>
        <source>Provider fees</source>
        <translation>Sağlayıcı komisyonları</translation>
    </message>
    <message>
        <source>Provider adjustments</source>
        <translation>Sağlayıcı düzeltmeleri</translation>
    </message>
    <message>
        <source>Losses</source>
        <translation>Zararlar</translation>
    </message>
    <message>
        <source>bank</source>
        <translation>banka</translation>
    </message>
    <message>
        <source>Merchant bank</source>
        <translation>İşyeri bankası</translation>
    </message>
    <message>
        <source>merchant bank</source>
        <translation>işyeri bankası</translation>
    </message>
    <message>
        <source>funding</source>
        <translation>fonlama</translation>
    </message>
    <message>
        <source>Settled account payments</source>
        <translation>Hesaptan ödeme hakedişleri</translation>
    </message>
    <message>
        <source>settled account payments</source>
        <translation>hesaptan ödeme hakedişleri</translation>
    </message>
    <message>
        <source>clearing</source>
        <translation>takas</translation>
    </message>
    <message>
        <source>provider reserves</source>
        <translation>sağlayıcı blokeleri</translation>
    </message>
    <message>
        <source>receivables</source>
        <translation>alacaklar</translation>
    </message>
    <message>
        <source>collection</source>
        <translation>tahsilat</translation>
    </message>
    <message>
        <source>Other systems</source>
        <translation>Diğer sistemler</translation>
    </message>
    <message>
        <source>other systems</source>
        <translation>diğer sistemler</translation>
    </message>
    <message>
        <source>Provider loans</source>
        <translation>Sağlayıcı kredileri</translation>
    </message>
    <message>
        <source>provider loans</source>
        <translation>sağlayıcı kredileri</translation>
    </message>
    <message>
        <source>suspense</source>
        <translation>askı</translation>
    </message>
    <message>
        <source>Opening balances</source>
        <translation>Açılış bakiyeleri</translation>
    </message>
    <message>
        <source>opening balances</source>
        <translation>açılış bakiyeleri</translation>
    </message>
    <message>
        <source>Paid out to merchants</source>
        <translation>İşyerlerine ödenen</translation>
    </message>
    <message>
        <source>paid out to merchants</source>
        <translation>işyerlerine ödenen</translation>
    </message>
    <message>
        <source>provider fees</source>
        <translation>sağlayıcı komisyonları</translation>
    </message>
    <message>
        <source>provider adjustments</source>
        <translation>sağlayıcı düzeltmeleri</translation>
    </message>
    <message>
        <source>Exchange and rounding</source>
        <translation>Kur ve yuvarlama farkları</translation>
    </message>
    <message>
        <source>exchange and rounding</source>
        <translation>kur ve yuvarlama farkları</translation>
    </message>
    <message>
        <source>losses</source>
        <translation>zarar</translation>
    </message>
    <message>
        <source>%1 collection</source>
        <comment>a merchant&apos;s account</comment>
        <translation>%1 tahsilat</translation>
    </message>
</context>
<context>
    <name>AccountList</name>
    <message>
        <source>Kind</source>
        <translation>Tür</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Owner</source>
        <translation>Hesap sahibi</translation>
    </message>
    <message>
        <source>Merchant accounts</source>
        <translation>İşyeri hesapları</translation>
    </message>
    <message>
        <source>Open customer accounts</source>
        <translation>Açık müşteri hesapları</translation>
    </message>
    <message>
        <source>System accounts</source>
        <translation>Sistem hesapları</translation>
    </message>
    <message>
        <source>Closed accounts</source>
        <translation>Kapalı hesaplar</translation>
    </message>
    <message>
        <source>Number, owner, currency</source>
        <translation>Hesap no, hesap sahibi, para birimi</translation>
    </message>
    <message>
        <source>closed · %1</source>
        <comment>an account&apos;s owner</comment>
        <translation>kapalı · %1</translation>
    </message>
    <message>
        <source>No.</source>
        <translation>No</translation>
    </message>
    <message>
        <source>Reserved</source>
        <translation>Bloke</translation>
    </message>
    <message>
        <source>Available</source>
        <translation>Kullanılabilir</translation>
    </message>
</context>
<context>
    <name>AccountWords</name>
    <message>
        <source>funding</source>
        <translation>fonlama</translation>
    </message>
    <message>
        <source>customer</source>
        <translation>müşteri</translation>
    </message>
    <message>
        <source>merchant</source>
        <translation>işyeri</translation>
    </message>
    <message>
        <source>system</source>
        <translation>sistem</translation>
    </message>
    <message>
        <source>open</source>
        <translation>açık</translation>
    </message>
    <message>
        <source>closed</source>
        <translation>kapalı</translation>
    </message>
    <message>
        <source>charge</source>
        <translation>tahsilat</translation>
    </message>
    <message>
        <source>resolution</source>
        <translation>sonuçlandırma</translation>
    </message>
    <message>
        <source>transfer</source>
        <translation>virman</translation>
    </message>
    <message>
        <source>write-off</source>
        <translation>zarar kaydı</translation>
    </message>
    <message>
        <source>closed since %1</source>
        <translation>kapanış %1</translation>
    </message>
    <message>
        <source>hot, %1 postings</source>
        <comment>how many a second</comment>
        <translation>yoğun hesap, %1 kayıt</translation>
    </message>
    <message numerus="yes">
        <source>%1 entries</source>
        <translation>
            <numerusform>%1 kayıt</numerusform>
        </translation>
    </message>
    <message>
        <source>adjustment</source>
        <translation>düzeltme</translation>
    </message>
    <message>
        <source>chargeback</source>
        <translation>ters ibraz</translation>
    </message>
    <message>
        <source>failed refund</source>
        <translation>başarısız iade</translation>
    </message>
    <message>
        <source>%1 shards, no overdraft</source>
        <translation>%1 parçalı, eksi bakiyeye kapalı</translation>
    </message>
    <message>
        <source>append-only, all credits consolidated</source>
        <translation>eklemeli, tüm alacaklar bakiyeye işlendi</translation>
    </message>
    <message>
        <source>append-only, %1 not yet consolidated</source>
        <translation>eklemeli, %1 henüz bakiyeye işlenmedi</translation>
    </message>
    <message>
        <source>standard account, overdraft allowed</source>
        <translation>standart hesap, eksi bakiyeye açık</translation>
    </message>
    <message>
        <source>standard account, no overdraft</source>
        <translation>standart hesap, eksi bakiyeye kapalı</translation>
    </message>
    <message>
        <source>refund</source>
        <translation>iade</translation>
    </message>
    <message>
        <source>Out of balance: the stored balance %1 does not match the entries</source>
        <translation>Bakiye farkı: kayıtlı bakiye (%1) hareketlerle tutmuyor</translation>
    </message>
    <message>
        <source>The stored balance %1 does not match the sum of entries, %2</source>
        <translation>Kayıtlı bakiye %1, hareket toplamı ise %2</translation>
    </message>
    <message>
        <source>Recalculating the balance</source>
        <translation>Bakiye yeniden hesaplanıyor</translation>
    </message>
    <message>
        <source>Not checked: no engine has verified this account recently</source>
        <translation>Kontrol edilmedi: bu hesabı yakın zamanda doğrulayan motor yok</translation>
    </message>
    <message>
        <source>%1 checked at %2</source>
        <comment>entries, and when</comment>
        <translation>%1 kontrol edildi (%2)</translation>
    </message>
    <message>
        <source>Enter a date, with an optional time: 2026-03-04 14:00.</source>
        <translation>Tarih veya tarih ve saat girin: 04.03.2026 14:00.</translation>
    </message>
    <message>
        <source>This date is in the future.</source>
        <translation>İleri bir tarih girilemez.</translation>
    </message>
    <message>
        <source>provider fee</source>
        <translation>sağlayıcı komisyonu</translation>
    </message>
    <message>
        <source>payout</source>
        <translation>hakediş</translation>
    </message>
    <message>
        <source>voided file</source>
        <translation>iptal edilen dosya</translation>
    </message>
    <message>
        <source>debt</source>
        <translation>borç</translation>
    </message>
    <message>
        <source>move from suspense</source>
        <translation>askıdan aktarım</translation>
    </message>
    <message>
        <source>withdrawal</source>
        <translation>para çekme</translation>
    </message>
    <message>
        <source>returned withdrawal</source>
        <translation>geri dönen para çekme</translation>
    </message>
    <message>
        <source>dispute won</source>
        <translation>kazanılan itiraz</translation>
    </message>
    <message>
        <source>currency conversion</source>
        <translation>döviz çevrimi</translation>
    </message>
    <message>
        <source>rounding</source>
        <translation>yuvarlama</translation>
    </message>
    <message>
        <source>top-up or loan</source>
        <translation>bakiye yükleme veya kredi</translation>
    </message>
    <message>
        <source>other system</source>
        <translation>diğer sistem</translation>
    </message>
    <message>
        <source>bank entry</source>
        <translation>hesap hareketi</translation>
    </message>
    <message>
        <source>journal entry</source>
        <translation>yevmiye fişi</translation>
    </message>
    <message>
        <source>top-up</source>
        <translation>yükleme</translation>
    </message>
    <message>
        <source>none</source>
        <translation>yok</translation>
    </message>
    <message>
        <source>more than %1</source>
        <translation>%1 üzeri</translation>
    </message>
    <message>
        <source>In doubt, and held until its case ends</source>
        <translation>Şüpheli; vakası bitene kadar blokede</translation>
    </message>
    <message>
        <source>Unknown for %1: %2 (%3)</source>
        <comment>an age, a reason, a provider</comment>
        <translation>%1 boyunca Belirsiz: %2 (%3)</translation>
    </message>
    <message>
        <source>Authorized until %1</source>
        <translation>%1 tarihine kadar provizyonda</translation>
    </message>
    <message>
        <source>Processing at %1</source>
        <comment>a provider</comment>
        <translation>%1 sağlayıcısında işleniyor</translation>
    </message>
    <message>
        <source>Refund</source>
        <translation>İade</translation>
    </message>
    <message>
        <source>Withdrawal</source>
        <translation>Para çekme</translation>
    </message>
    <message>
        <source>The entries add up to the stored balance</source>
        <translation>Kayıtların toplamı saklanan bakiyeye eşit</translation>
    </message>
</context>
<context>
    <name>ActWords</name>
    <message>
        <source>Your login is disabled.</source>
        <translation>Kullanıcınız devre dışı.</translation>
    </message>
    <message>
        <source>Ask an admin to enable it.</source>
        <translation>Etkinleştirilmesi için yöneticinize başvurun.</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>Değişiklik yapılmadı.</translation>
    </message>
    <message>
        <source>Attach another file.</source>
        <translation>Başka bir dosya ekleyin.</translation>
    </message>
    <message>
        <source>The file is larger than 128 MiB.</source>
        <translation>Dosya 128 MiB sınırını aşıyor.</translation>
    </message>
    <message>
        <source>Nothing was changed. Try again.</source>
        <translation>Değişiklik yapılmadı. Yeniden deneyin.</translation>
    </message>
    <message>
        <source>support</source>
        <translation>destek</translation>
    </message>
    <message>
        <source>operations</source>
        <translation>operasyon</translation>
    </message>
    <message>
        <source>finance</source>
        <translation>finans</translation>
    </message>
    <message>
        <source>auditor</source>
        <translation>denetçi</translation>
    </message>
    <message>
        <source>admin</source>
        <translation>yönetici</translation>
    </message>
    <message>
        <source>The operator is not bound to its database login.</source>
        <translation>Operatör, veritabanı kullanıcısına bağlı değil.</translation>
    </message>
    <message>
        <source>Ask the administrator to run tekild server restored.</source>
        <translation>Yöneticiden tekild server restored komutunu çalıştırmasını isteyin.</translation>
    </message>
    <message>
        <source>PostgreSQL refused to change the login&apos;s rights.</source>
        <translation>PostgreSQL, kullanıcının yetkilerinin değiştirilmesine izin vermedi.</translation>
    </message>
    <message>
        <source>Ask the administrator to run tekild server restored as a superuser.</source>
        <translation>Yöneticiden tekild server restored komutunu süper kullanıcı olarak çalıştırmasını isteyin.</translation>
    </message>
    <message>
        <source>A settlement file contradicts this.</source>
        <translation>Bir mutabakat dosyası bununla çelişiyor.</translation>
    </message>
    <message>
        <source>Apply or reject that file first.</source>
        <translation>Önce o dosyayı uygulayın veya reddedin.</translation>
    </message>
    <message>
        <source>The action has no ID.</source>
        <translation>İşlemin kimliği yok.</translation>
    </message>
    <message>
        <source>This is a bug in Tekil. Please report it.</source>
        <translation>Bu bir yazılım hatasıdır. Lütfen bildirin.</translation>
    </message>
    <message>
        <source>The action&apos;s ID was already used for another action.</source>
        <translation>Bu işlem kimliği başka bir işlemde kullanılmış.</translation>
    </message>
    <message>
        <source>Your login is not an operator in this database.</source>
        <translation>Kullanıcınız bu veritabanında operatör olarak tanımlı değil.</translation>
    </message>
    <message>
        <source>Ask an admin to add you.</source>
        <translation>Tanımlama için yöneticinize başvurun.</translation>
    </message>
    <message>
        <source>Your role does not allow this action.</source>
        <translation>Bu işlem için yetkiniz yok.</translation>
    </message>
    <message>
        <source>Ask an operator with the required role.</source>
        <translation>Yetkili bir operatöre başvurun.</translation>
    </message>
    <message>
        <source>The database does not support this action.</source>
        <translation>Veritabanı bu işlemi desteklemiyor.</translation>
    </message>
    <message>
        <source>Upgrade the console or the database, whichever is older.</source>
        <translation>Konsol ve veritabanından sürümü eski olanı güncelleyin.</translation>
    </message>
    <message>
        <source>This action is not available yet.</source>
        <translation>Bu işlem henüz kullanılamıyor.</translation>
    </message>
    <message>
        <source>Record not found.</source>
        <translation>Kayıt bulunamadı.</translation>
    </message>
    <message>
        <source>Press F5 to refresh the record.</source>
        <translation>Kaydı F5 ile yenileyin.</translation>
    </message>
    <message>
        <source>Request not found.</source>
        <translation>Talep bulunamadı.</translation>
    </message>
    <message>
        <source>Press F5 to refresh the list.</source>
        <translation>Listeyi F5 ile yenileyin.</translation>
    </message>
    <message>
        <source>The record&apos;s status no longer allows this action.</source>
        <translation>Kaydın durumu artık bu işleme uygun değil.</translation>
    </message>
    <message>
        <source>This change is already in effect.</source>
        <translation>Bu değişiklik zaten geçerli.</translation>
    </message>
    <message>
        <source>No action is needed.</source>
        <translation>İşlem yapmanız gerekmiyor.</translation>
    </message>
    <message>
        <source>This change is not valid.</source>
        <translation>Değişiklik geçersiz.</translation>
    </message>
    <message>
        <source>Check the allowed values.</source>
        <translation>İzin verilen değerleri kontrol edin.</translation>
    </message>
    <message>
        <source>The amount is not valid for this action.</source>
        <translation>Tutar bu işlem için geçersiz.</translation>
    </message>
    <message>
        <source>Enter a different amount.</source>
        <translation>Farklı bir tutar girin.</translation>
    </message>
    <message>
        <source>The amount exceeds the remaining amount.</source>
        <translation>Tutar, kalan tutarı aşıyor.</translation>
    </message>
    <message>
        <source>Enter the remaining amount or less.</source>
        <translation>En çok kalan tutar kadar girin.</translation>
    </message>
    <message>
        <source>The source account has insufficient funds.</source>
        <translation>Kaynak hesabın bakiyesi yetersiz.</translation>
    </message>
    <message>
        <source>Request a smaller amount, or wait until the account is funded.</source>
        <translation>Daha düşük bir tutar talep edin veya hesaba para girmesini bekleyin.</translation>
    </message>
    <message>
        <source>A call to the provider may still be in flight.</source>
        <translation>Sağlayıcıya gönderilen istek hâlâ işlemde olabilir.</translation>
    </message>
    <message>
        <source>Wait a few minutes for its send deadline to pass, then try again.</source>
        <translation>Gönderim süresinin dolması için birkaç dakika bekleyip yeniden deneyin.</translation>
    </message>
    <message>
        <source>The reason is not valid for this action.</source>
        <translation>Gerekçe bu işlem için geçerli değil.</translation>
    </message>
    <message>
        <source>Select a different reason.</source>
        <translation>Başka bir gerekçe seçin.</translation>
    </message>
    <message>
        <source>A comment is required.</source>
        <translation>Açıklama zorunludur.</translation>
    </message>
    <message>
        <source>Enter a comment and try again.</source>
        <translation>Açıklama girip yeniden deneyin.</translation>
    </message>
    <message>
        <source>The text is too long or contains control characters.</source>
        <translation>Metin çok uzun veya geçersiz karakter içeriyor.</translation>
    </message>
    <message>
        <source>Shorten or retype the text.</source>
        <translation>Metni kısaltın veya yeniden yazın.</translation>
    </message>
    <message>
        <source>This action requires evidence.</source>
        <translation>Bu işlem için kanıt zorunludur.</translation>
    </message>
    <message>
        <source>Describe the evidence or attach a file.</source>
        <translation>Kanıtı açıklayın veya dosya ekleyin.</translation>
    </message>
    <message>
        <source>The evidence is not valid.</source>
        <translation>Kanıt geçersiz.</translation>
    </message>
    <message>
        <source>Attach it again.</source>
        <translation>Yeniden ekleyin.</translation>
    </message>
    <message>
        <source>File not found.</source>
        <translation>Dosya bulunamadı.</translation>
    </message>
    <message>
        <source>The file must be a PDF, PNG or CSV of at most 10 MiB.</source>
        <translation>Dosya PDF, PNG veya CSV olmalı ve 10 MiB sınırını aşmamalıdır.</translation>
    </message>
    <message>
        <source>The record has changed since you opened it.</source>
        <translation>Kayıt siz açtıktan sonra değişti.</translation>
    </message>
    <message>
        <source>Nothing was changed. Review the record and try again.</source>
        <translation>Değişiklik yapılmadı. Kaydı inceleyip yeniden deneyin.</translation>
    </message>
    <message>
        <source>A request for this action is already open.</source>
        <translation>Bu işlem için zaten açık bir talep var.</translation>
    </message>
    <message>
        <source>Find it on the Approvals page.</source>
        <translation>Talebi Onaylar sayfasından izleyebilirsiniz.</translation>
    </message>
    <message>
        <source>The database does not support this decision.</source>
        <translation>Veritabanı bu kararı desteklemiyor.</translation>
    </message>
    <message>
        <source>You cannot approve your own request.</source>
        <translation>Kendi talebinizi onaylayamazsınız.</translation>
    </message>
    <message>
        <source>Wait for an approver, or withdraw it.</source>
        <translation>Onaycıyı bekleyin veya talebi geri çekin.</translation>
    </message>
    <message>
        <source>You cannot approve a request about yourself.</source>
        <translation>Kendinizle ilgili bir talebi onaylayamazsınız.</translation>
    </message>
    <message>
        <source>Ask another approver.</source>
        <translation>Başka bir onaycıya başvurun.</translation>
    </message>
    <message>
        <source>You have already reviewed this request.</source>
        <translation>Bu talep için daha önce karar verdiniz.</translation>
    </message>
    <message>
        <source>Another approver is required.</source>
        <translation>Başka bir onaycının onayı gerekiyor.</translation>
    </message>
    <message>
        <source>This request is no longer pending.</source>
        <translation>Talep artık onay beklemiyor.</translation>
    </message>
    <message>
        <source>Check its current status.</source>
        <translation>Güncel durumunu kontrol edin.</translation>
    </message>
    <message>
        <source>This request has expired. No money was moved.</source>
        <translation>Talebin süresi doldu. Para hareketi olmadı.</translation>
    </message>
    <message>
        <source>Submit a new request.</source>
        <translation>Yeni bir talep oluşturun.</translation>
    </message>
    <message>
        <source>The request has changed since you opened it.</source>
        <translation>Talep siz açtıktan sonra değişti.</translation>
    </message>
    <message>
        <source>Review it again before you decide.</source>
        <translation>Karar vermeden önce yeniden inceleyin.</translation>
    </message>
    <message>
        <source>The preview you saw differs from the request.</source>
        <translation>Gördüğünüz önizleme taleple uyuşmuyor.</translation>
    </message>
    <message>
        <source>Press F5 to refresh, then review it again.</source>
        <translation>F5 ile yenileyip yeniden inceleyin.</translation>
    </message>
    <message>
        <source>The amount exceeds your approval limit.</source>
        <translation>Tutar onay limitinizi aşıyor.</translation>
    </message>
    <message>
        <source>Ask an approver with a higher limit.</source>
        <translation>Limiti daha yüksek bir onaycıya başvurun.</translation>
    </message>
    <message>
        <source>The requester is disabled or no longer has permission.</source>
        <translation>Talep eden devre dışı veya artık yetkili değil.</translation>
    </message>
    <message>
        <source>No money was moved. Another operator must submit a new request.</source>
        <translation>Para hareketi olmadı. Başka bir operatör yeni talep oluşturmalı.</translation>
    </message>
    <message>
        <source>An approver is disabled or no longer has permission.</source>
        <translation>Onaycılardan biri devre dışı veya artık yetkili değil.</translation>
    </message>
    <message>
        <source>No money was moved. Submit a new request.</source>
        <translation>Para hareketi olmadı. Yeni bir talep oluşturun.</translation>
    </message>
    <message>
        <source>This request belongs to another operator.</source>
        <translation>Bu talep başka bir operatöre ait.</translation>
    </message>
    <message>
        <source>Only the requester can withdraw it.</source>
        <translation>Yalnızca talep eden geri çekebilir.</translation>
    </message>
    <message>
        <source>Assigned to another operator.</source>
        <translation>Başka bir operatöre atanmış.</translation>
    </message>
    <message>
        <source>Ask the assignee to reassign it.</source>
        <translation>Sorumludan size atamasını isteyin.</translation>
    </message>
    <message>
        <source>Not assigned to you.</source>
        <translation>Size atanmamış.</translation>
    </message>
    <message>
        <source>Assign it to yourself first.</source>
        <translation>Önce üzerinize alın.</translation>
    </message>
    <message>
        <source>This operator cannot be the assignee.</source>
        <translation>Bu operatöre atama yapılamaz.</translation>
    </message>
    <message>
        <source>Select another operator.</source>
        <translation>Başka bir operatör seçin.</translation>
    </message>
    <message>
        <source>This provider has no status inquiry.</source>
        <translation>Bu sağlayıcı durum sorgusunu desteklemiyor.</translation>
    </message>
    <message>
        <source>Import its settlement file, or request a manual resolution with evidence.</source>
        <translation>Mutabakat dosyasını içe aktarın veya kanıt ekleyerek manuel sonuçlandırma talep edin.</translation>
    </message>
    <message>
        <source>A status inquiry was just sent.</source>
        <translation>Az önce durum sorgusu gönderildi.</translation>
    </message>
    <message>
        <source>Wait for the response.</source>
        <translation>Yanıtı bekleyin.</translation>
    </message>
    <message>
        <source>An alarm can be snoozed for one minute to eight hours.</source>
        <translation>Alarm en az bir dakika, en çok sekiz saat ertelenebilir.</translation>
    </message>
    <message>
        <source>Select a duration in that range.</source>
        <translation>Bu aralıkta bir süre seçin.</translation>
    </message>
    <message>
        <source>The ledger rejected the entries.</source>
        <translation>Kayıtlar muhasebeleştirilemedi.</translation>
    </message>
    <message>
        <source>No money was moved. Check the account.</source>
        <translation>Para hareketi olmadı. İlgili hesabı kontrol edin.</translation>
    </message>
    <message>
        <source>The provider declined the request.</source>
        <translation>Sağlayıcı işlemi reddetti.</translation>
    </message>
    <message>
        <source>No money was moved. Contact the provider for the reason.</source>
        <translation>Para hareketi olmadı. Nedeni için sağlayıcıyla görüşün.</translation>
    </message>
    <message>
        <source>This file has already been imported.</source>
        <translation>Bu dosya daha önce içe aktarılmış.</translation>
    </message>
    <message>
        <source>Nothing was changed. Open the earlier import.</source>
        <translation>Değişiklik yapılmadı. Önceki aktarımı inceleyin.</translation>
    </message>
    <message>
        <source>Compress it with gzip or zip, or put it in the provider&apos;s watched folder.</source>
        <translation>Dosyayı gzip veya zip ile sıkıştırın ya da sağlayıcının izlenen klasörüne koyun.</translation>
    </message>
    <message>
        <source>The upload is not valid.</source>
        <translation>Yükleme geçersiz.</translation>
    </message>
    <message>
        <source>Shorten the file name. If that does not help, report a bug.</source>
        <translation>Dosya adını kısaltın. Sorun sürerse hata bildirin.</translation>
    </message>
    <message>
        <source>The upload is incomplete.</source>
        <translation>Yükleme tamamlanmadı.</translation>
    </message>
    <message>
        <source>Upload the file again. Only the missing parts are sent.</source>
        <translation>Dosyayı yeniden yükleyin. Yalnızca eksik parçalar gönderilir.</translation>
    </message>
    <message>
        <source>The uploaded file does not match its checksum.</source>
        <translation>Yüklenen dosyanın özet değeri tutmuyor.</translation>
    </message>
    <message>
        <source>The file may have changed during the upload. Upload it again.</source>
        <translation>Dosya yükleme sırasında değişmiş olabilir. Yeniden yükleyin.</translation>
    </message>
    <message>
        <source>You have too many open items.</source>
        <translation>Açık işlem sınırına ulaştınız.</translation>
    </message>
    <message>
        <source>Finish or cancel one, then try again.</source>
        <translation>Birini tamamlayıp veya iptal edip yeniden deneyin.</translation>
    </message>
    <message>
        <source>The name is not valid.</source>
        <translation>Ad geçersiz.</translation>
    </message>
    <message>
        <source>Use 1 to 63 characters from a-z, 0-9 and -, starting with a letter or digit.</source>
        <translation>a-z, 0-9 ve - karakterleriyle 1–63 karakterlik bir ad girin. Ad, harf veya rakamla başlamalıdır.</translation>
    </message>
    <message>
        <source>A built-in profile has this name.</source>
        <translation>Bu ad hazır bir profile ait.</translation>
    </message>
    <message>
        <source>Enter a different name.</source>
        <translation>Farklı bir ad girin.</translation>
    </message>
    <message>
        <source>You cannot approve a file that you uploaded.</source>
        <translation>Kendi yüklediğiniz dosyayı onaylayamazsınız.</translation>
    </message>
    <message>
        <source>This amount needs one more approver.</source>
        <translation>Bu tutar için bir onay daha gerekiyor.</translation>
    </message>
    <message>
        <source>Assigned to %1.</source>
        <comment>a person</comment>
        <translation>Sorumlusu %1.</translation>
    </message>
    <message>
        <source>Ask %1 to reassign it.</source>
        <translation>Size ataması için %1 ile görüşün.</translation>
    </message>
    <message>
        <source>The action was refused: %1.</source>
        <translation>İşlem reddedildi: %1.</translation>
    </message>
    <message>
        <source>Sent at %1. It will not be resent automatically.</source>
        <translation>Gönderim: %1. Otomatik olarak yeniden gönderilmez.</translation>
    </message>
    <message>
        <source>There was no connection. Nothing was changed.</source>
        <translation>Bağlantı kurulamadı. Değişiklik yapılmadı.</translation>
    </message>
    <message>
        <source>Sent at %1. Nothing was changed. Repeat the action if needed.</source>
        <translation>Gönderim: %1. Değişiklik yapılmadı. Gerekirse işlemi tekrarlayın.</translation>
    </message>
    <message>
        <source>Sent at %1. Nothing was changed. It is safe to resend.</source>
        <translation>Gönderim: %1. Değişiklik yapılmadı. Yeniden gönderebilirsiniz.</translation>
    </message>
    <message>
        <source>The record is locked by another action.</source>
        <translation>Kayıt başka bir işlem tarafından kullanılıyor.</translation>
    </message>
    <message>
        <source>The action failed in the database.</source>
        <translation>İşlem veritabanında başarısız oldu.</translation>
    </message>
    <message>
        <source>Nothing was changed. Details: %1</source>
        <translation>Değişiklik yapılmadı. Ayrıntı: %1</translation>
    </message>
    <message>
        <source>Your role (%1) cannot approve requests. The finance role is required.</source>
        <translation>Rolünüzün (%1) onay yetkisi yok. Finans rolü gerekir.</translation>
    </message>
    <message>
        <source>Your role (%1) is read-only here. The operations or finance role is required.</source>
        <translation>Rolünüzün (%1) burada işlem yetkisi yok. Operasyon veya finans rolü gerekir.</translation>
    </message>
    <message>
        <source>Nothing was changed. Close this and check the record&apos;s current status.</source>
        <translation>Hiçbir şey değişmedi. Bunu kapatıp kaydın güncel durumuna bakın.</translation>
    </message>
    <message>
        <source>Check it and refund it at the provider, then mark it as refunded.</source>
        <translation>Sağlayıcıda kontrol edip iade edin, sonra iade edildi olarak işaretleyin.</translation>
    </message>
    <message>
        <source>A settlement file</source>
        <translation>Bir mutabakat dosyası</translation>
    </message>
    <message>
        <source>An approved request</source>
        <translation>Onaylanan bir talep</translation>
    </message>
    <message>
        <source>The provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>%1 confirmed this refund at %2.</source>
        <translation>%1 bu iadeyi doğruladı (%2).</translation>
    </message>
    <message>
        <source>%1 established at %2 that this refund was not made.</source>
        <translation>%1 bu iadenin yapılmadığını gösterdi (%2).</translation>
    </message>
    <message>
        <source>%1 confirmed this charge at %2.</source>
        <translation>%1 bu tahsilatı doğruladı (%2).</translation>
    </message>
    <message>
        <source>%1 established at %2 that this payment was not charged.</source>
        <translation>%1 bu ödemenin tahsil edilmediğini gösterdi (%2).</translation>
    </message>
    <message>
        <source>This request no longer applies, and it changed nothing.</source>
        <translation>Bu talep artık geçerli değil ve hiçbir şeyi değiştirmedi.</translation>
    </message>
    <message>
        <source>This charge has no reference of its own, is partly returned, or is in another currency.</source>
        <translation>Bu tahsilatın kendi referansı yok, bir kısmı geri dönmüş ya da para birimi farklı.</translation>
    </message>
    <message>
        <source>The provider reports a refund or chargeback that may be for this charge.</source>
        <translation>Sağlayıcı, bu tahsilata ait olabilecek bir iade veya ters ibraz bildiriyor.</translation>
    </message>
    <message>
        <source>Mark the charge as refunded, or resolve the other case first.</source>
        <translation>Tahsilatı iade edildi olarak işaretleyin ya da önce diğer vakayı çözün.</translation>
    </message>
    <message>
        <source>This account cannot be used.</source>
        <translation>Bu hesap kullanılamaz.</translation>
    </message>
    <message>
        <source>Enter the number of an open customer or merchant account in the same currency.</source>
        <translation>Aynı para biriminde, açık bir müşteri veya işyeri hesabının numarasını girin.</translation>
    </message>
    <message>
        <source>This day is already closed.</source>
        <translation>Bu gün zaten kapatılmış.</translation>
    </message>
    <message>
        <source>Post any correction in the open day.</source>
        <translation>Düzeltmeleri açık güne kaydedin.</translation>
    </message>
    <message>
        <source>This day has not ended yet.</source>
        <translation>Bu gün henüz bitmedi.</translation>
    </message>
    <message>
        <source>Try again after midnight in the ledger&apos;s time zone.</source>
        <translation>Defterin saat diliminde gece yarısından sonra yeniden deneyin.</translation>
    </message>
    <message>
        <source>The day&apos;s checklist has open items.</source>
        <translation>Günün kontrol listesinde açık kalemler var.</translation>
    </message>
    <message>
        <source>Resolve or carry them, then request the close.</source>
        <translation>Bunları çözün veya devredin, ardından kapanışı talep edin.</translation>
    </message>
    <message>
        <source>The close is waiting for an open ledger transaction.</source>
        <translation>Kapanış, deftere yazan açık bir işlemi bekliyor.</translation>
    </message>
    <message>
        <source>If this lasts, ask the administrator to end that transaction.</source>
        <translation>Uzun sürerse yöneticiden o işlemi sonlandırmasını isteyin.</translation>
    </message>
    <message>
        <source>%1 confirmed this withdrawal at %2.</source>
        <translation>%1, bu para çekmeyi %2 tarihinde doğruladı.</translation>
    </message>
    <message>
        <source>%1 established at %2 that this withdrawal was not paid.</source>
        <translation>%1, bu para çekmenin ödenmediğini %2 tarihinde belirledi.</translation>
    </message>
    <message>
        <source>This charge may belong to an Unknown payment.</source>
        <translation>Bu tahsilat belirsiz bir ödemeye ait olabilir.</translation>
    </message>
    <message>
        <source>This line may belong to an Unknown operation.</source>
        <translation>Bu satır belirsiz bir işleme ait olabilir.</translation>
    </message>
    <message>
        <source>Resolve that operation first. The case links to it.</source>
        <translation>Önce o işlemi sonuçlandırın. Bağlantısı vakada yer alır.</translation>
    </message>
    <message>
        <source>This voucher number is not valid.</source>
        <translation>Bu fiş numarası geçersiz.</translation>
    </message>
    <message>
        <source>Use up to 40 letters, digits, dots, slashes, hyphens or underscores.</source>
        <translation>En fazla 40 harf, rakam, nokta, eğik çizgi, tire veya alt çizgi kullanın.</translation>
    </message>
    <message>
        <source>An entry with this voucher number is already posted.</source>
        <translation>Bu numarayla bir fiş zaten kaydedilmiş.</translation>
    </message>
    <message>
        <source>Check that this is a new entry, and give it its own number.</source>
        <translation>Bunun yeni bir fiş olduğunu doğrulayın ve ayrı bir numara verin.</translation>
    </message>
    <message>
        <source>The lines of this entry are not complete.</source>
        <translation>Bu fişin satırları eksik.</translation>
    </message>
    <message>
        <source>Enter 2 to 20 lines, each with an amount and a different account.</source>
        <translation>Her birinde bir tutar ve farklı bir hesap olan 2 ile 20 arası satır girin.</translation>
    </message>
    <message>
        <source>This date is in the future.</source>
        <translation>İleri bir tarih girilemez.</translation>
    </message>
    <message>
        <source>Enter today or an earlier open day.</source>
        <translation>Bugünü veya daha önceki açık bir günü girin.</translation>
    </message>
    <message>
        <source>Debits and credits are not equal.</source>
        <translation>Borç ve alacak eşit değil.</translation>
    </message>
    <message>
        <source>Correct the amounts, or add a line.</source>
        <translation>Tutarları düzeltin veya satır ekleyin.</translation>
    </message>
    <message>
        <source>This account does not have enough available.</source>
        <translation>Bu hesabın kullanılabilir bakiyesi yetersiz.</translation>
    </message>
    <message>
        <source>Lower the debit, or choose another account.</source>
        <translation>Borç tutarını azaltın veya başka bir hesap seçin.</translation>
    </message>
    <message>
        <source>Choose an open account in this currency. Clearing and reserves need an external provider.</source>
        <translation>Bu para biriminde açık bir hesap seçin. Takas ve bloke için harici bir sağlayıcı gerekir.</translation>
    </message>
    <message>
        <source>Receivables cannot be posted by hand.</source>
        <translation>Alacaklar hesabına elle kayıt yapılamaz.</translation>
    </message>
    <message>
        <source>Credit the account that owes, or write off its debt.</source>
        <translation>Borçlu hesabı alacaklandırın veya borcunu zarar yazın.</translation>
    </message>
    <message>
        <source>The entry does not fit this clearing item.</source>
        <translation>Fiş bu takas kalemine uymuyor.</translation>
    </message>
    <message>
        <source>It must reduce the item, by no more than its open amount.</source>
        <translation>Fiş, kalemi en fazla açık tutarı kadar azaltmalıdır.</translation>
    </message>
    <message>
        <source>This clearing item has an open case.</source>
        <translation>Bu takas kaleminin açık bir vakası var.</translation>
    </message>
    <message>
        <source>Resolve the case first.</source>
        <translation>Önce vakayı sonuçlandırın.</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>Satır %1: %2</translation>
    </message>
    <message>
        <source>The action “%1” is complete.</source>
        <translation>“%1” işlemi tamamlandı.</translation>
    </message>
    <message>
        <source>Accept or reject its match in the inbox first.</source>
        <translation>Önce iş kutusunda eşleşmesini kabul edin veya reddedin.</translation>
    </message>
    <message>
        <source>The action “%1” is being sent.</source>
        <translation>“%1” işlemi gönderiliyor.</translation>
    </message>
    <message>
        <source>The outcome of “%1” is unknown, and is being checked.</source>
        <translation>“%1” işleminin sonucu belirsiz; kontrol ediliyor.</translation>
    </message>
    <message>
        <source>The action “%1” was not sent.</source>
        <translation>“%1” işlemi gönderilmedi.</translation>
    </message>
    <message>
        <source>The database did not receive the action “%1”.</source>
        <translation>“%1” işlemi veritabanına ulaşmadı.</translation>
    </message>
    <message>
        <source>The database could not execute it in time.</source>
        <translation>Veritabanı bu isteği süresi içinde yürütemedi.</translation>
    </message>
    <message>
        <source>No money was moved. Check the database&apos;s load, and submit a new request.</source>
        <translation>Para hareketi olmadı. Veritabanının yükünü denetleyin ve yeni bir istek gönderin.</translation>
    </message>
</context>
<context>
    <name>ActionKinds</name>
    <message>
        <source>Match to a deposit…</source>
        <translation>Hesaba girişle eşleştir…</translation>
    </message>
    <message>
        <source>Match to a payment…</source>
        <translation>Ödemeyle eşleştir…</translation>
    </message>
    <message>
        <source>Request a match</source>
        <translation>Eşleştirme talebi</translation>
    </message>
    <message>
        <source>Request match of %1</source>
        <translation>%1 için eşleştirme talep et</translation>
    </message>
    <message>
        <source>Request approval</source>
        <translation>Onaya gönder</translation>
    </message>
    <message>
        <source>Mark as refunded</source>
        <translation>İade edildi olarak işaretle</translation>
    </message>
    <message>
        <source>Mark the %1 refund of invoice %2 as refunded by %3, and post it.</source>
        <translation>%2 faturasının %1 tutarındaki iadesi, %3 tarafından yapılmış sayılacak ve muhasebeleştirilecek.</translation>
    </message>
    <message>
        <source>Mark as not refunded</source>
        <translation>İade edilmedi olarak işaretle</translation>
    </message>
    <message>
        <source>Mark the %1 refund of invoice %2 as not refunded by %3. The amount can be refunded again.</source>
        <translation>%2 faturasının %1 tutarındaki iadesi, %3 tarafından yapılmamış sayılacak. Tutar yeniden iade edilebilir.</translation>
    </message>
    <message>
        <source>Post %1 for case %2, so that the ledger matches the provider. The provider is not called.</source>
        <translation>Defterin sağlayıcıyla tutması için %2 numaralı vakaya %1 kaydedilecek. Sağlayıcıya istek gönderilmez.</translation>
    </message>
    <message>
        <source>The entries below make the ledger match %1. The provider is not called.</source>
        <translation>Aşağıdaki kayıtlar defteri %1 ile eşitler. Sağlayıcıya istek gönderilmez.</translation>
    </message>
    <message>
        <source>Write-off</source>
        <translation>Zarar kaydı</translation>
    </message>
    <message>
        <source>Write off…</source>
        <translation>Zarar yaz…</translation>
    </message>
    <message>
        <source>Request a write-off</source>
        <translation>Zarar kaydı talebi</translation>
    </message>
    <message>
        <source>Request write-off of %1</source>
        <translation>%1 için zarar kaydı talep et</translation>
    </message>
    <message>
        <source>Request to close a case</source>
        <translation>Vaka kapatma talebi</translation>
    </message>
    <message>
        <source>Change the threshold of the alarm “%1”.</source>
        <translation>“%1” alarmının eşiği değiştirilecek.</translation>
    </message>
    <message>
        <source>Manual match</source>
        <translation>Manuel eşleştirme</translation>
    </message>
    <message>
        <source>Match the %1 charge at %2 (case %3) to invoice %4.</source>
        <translation>%3 numaralı vakadaki %1 tutarlı %2 tahsilatı, %4 faturasıyla eşleştirilecek.</translation>
    </message>
    <message>
        <source>Match %1 at %2 to %3.</source>
        <comment>an amount, a provider, a reference</comment>
        <translation>%1 tutarlı %2 işlemi şununla eşleştirilecek: %3.</translation>
    </message>
    <message>
        <source>Mark charge as refunded</source>
        <translation>Tahsilatı iade edildi olarak işaretle</translation>
    </message>
    <message>
        <source>Mark the %1 charge in case %2 as refunded by the provider. No entries are posted.</source>
        <translation>%2 numaralı vakadaki %1 tutarlı tahsilat, sağlayıcı tarafından iade edilmiş sayılacak. Muhasebe kaydı oluşmaz.</translation>
    </message>
    <message>
        <source>Mark as refunded…</source>
        <translation>İade edildi olarak işaretle…</translation>
    </message>
    <message>
        <source>%1 has refunded the charge in this case. No payment is changed.</source>
        <translation>%1 bu vakadaki tahsilatı iade etti. Ödeme kayıtları değişmez.</translation>
    </message>
    <message>
        <source>Mark as charged</source>
        <translation>Tahsil edildi olarak işaretle</translation>
    </message>
    <message>
        <source>Mark as not charged</source>
        <translation>Tahsil edilmedi olarak işaretle</translation>
    </message>
    <message>
        <source>Refund</source>
        <translation>İade</translation>
    </message>
    <message>
        <source>refund of %1, %2</source>
        <comment>an amount, an invoice</comment>
        <translation>%1 iade, %2</translation>
    </message>
    <message>
        <source>Request refund…</source>
        <translation>İade talep et…</translation>
    </message>
    <message>
        <source>Request refund</source>
        <translation>İade talebi</translation>
    </message>
    <message>
        <source>Request refund of %1</source>
        <translation>%1 iade talep et</translation>
    </message>
    <message>
        <source>Post the difference</source>
        <translation>Farkı muhasebeleştir</translation>
    </message>
    <message>
        <source>Post the difference…</source>
        <translation>Farkı muhasebeleştir…</translation>
    </message>
    <message>
        <source>%1 at %2 will not be received.</source>
        <translation>%2 sağlayıcısındaki %1 tahsil edilemeyecek.</translation>
    </message>
    <message>
        <source>%1 at %2 was written off but has since been charged. This reverses the write-off.</source>
        <translation>%2 sağlayıcısındaki %1 zarar yazıldıktan sonra tahsil edildi. Zarar kaydı ters kayıtla kapatılacak.</translation>
    </message>
    <message>
        <source>%2 overpaid by %1. The excess first offsets earlier write-offs of this payout; the rest is held in suspense.</source>
        <translation>%2, %1 fazla ödedi. Fazla tutar önce bu hakedişin zarar kaydına mahsup edilir; kalanı askı hesabına alınır.</translation>
    </message>
    <message>
        <source>Reverse write-off…</source>
        <translation>Zarar kaydını iptal et…</translation>
    </message>
    <message>
        <source>Unmatch</source>
        <translation>Eşleştirmeyi kaldırma</translation>
    </message>
    <message>
        <source>Unmatch…</source>
        <translation>Eşleştirmeyi kaldır…</translation>
    </message>
    <message>
        <source>Request to unmatch</source>
        <translation>Eşleştirmeyi kaldırma talebi</translation>
    </message>
    <message>
        <source>The bank deposit does not belong to this %1 payout. The payout will be expected again.</source>
        <translation>Hesaba giren tutar bu %1 hakedişine ait değil. Hakediş yeniden beklemeye alınacak.</translation>
    </message>
    <message>
        <source>Unmatch the %1 charge at %2 (case %3) from invoice %4. The case is reopened.</source>
        <translation>%3 numaralı vakadaki %1 tutarlı %2 tahsilatının %4 faturasıyla eşleştirmesi kaldırılacak. Vaka yeniden açılır.</translation>
    </message>
    <message>
        <source>This %1 charge was matched to the wrong payment. Its case will be reopened.</source>
        <translation>Bu %1 tahsilatı yanlış ödemeyle eşleştirilmiş. Vaka yeniden açılacak.</translation>
    </message>
    <message>
        <source>Close case</source>
        <translation>Vaka kapatma</translation>
    </message>
    <message>
        <source>Close case %1 with the reason given. No entries are posted.</source>
        <translation>%1 numaralı vaka belirtilen gerekçeyle kapatılacak. Muhasebe kaydı oluşmaz.</translation>
    </message>
    <message>
        <source>Close case…</source>
        <translation>Vakayı kapat…</translation>
    </message>
    <message>
        <source>No entries are posted. Describe your findings: the approver relies on them.</source>
        <translation>Muhasebe kaydı oluşmaz. Onaycının değerlendirebilmesi için inceleme sonucunu yazın.</translation>
    </message>
    <message>
        <source>Apply settlement file</source>
        <translation>Mutabakat dosyasını işleme</translation>
    </message>
    <message>
        <source>Apply settlement file %1 and resolve the payments below.</source>
        <translation>%1 mutabakat dosyası işlenecek ve aşağıdaki ödemeler sonuçlandırılacak.</translation>
    </message>
    <message>
        <source>applying %1</source>
        <comment>a file</comment>
        <translation>%1 işlensin</translation>
    </message>
    <message>
        <source>Request to apply a file</source>
        <translation>Dosya işleme talebi</translation>
    </message>
    <message>
        <source>%1 from %2. Its results apply after another operator approves.</source>
        <translation>%1, %2. Sonuçlar başka bir operatör onayladıktan sonra işlenir.</translation>
    </message>
    <message>
        <source>Limit change</source>
        <translation>Limit değişikliği</translation>
    </message>
    <message>
        <source>Operator change</source>
        <translation>Operatör değişikliği</translation>
    </message>
    <message>
        <source>Change the limit “%1”.</source>
        <translation>“%1” limiti değiştirilecek.</translation>
    </message>
    <message>
        <source>Merchant change</source>
        <translation>İşyeri değişikliği</translation>
    </message>
    <message>
        <source>Provider change</source>
        <translation>Sağlayıcı değişikliği</translation>
    </message>
    <message>
        <source>Webhook change</source>
        <translation>Webhook değişikliği</translation>
    </message>
    <message>
        <source>Account change</source>
        <translation>Hesap değişikliği</translation>
    </message>
    <message>
        <source>Funding</source>
        <translation>Bakiye yükleme</translation>
    </message>
    <message>
        <source>Add %1 to account %2.</source>
        <translation>%2 numaralı hesaba %1 yüklenecek.</translation>
    </message>
    <message>
        <source>adding %1 to account %2</source>
        <translation>%2 numaralı hesaba %1 yükleme</translation>
    </message>
    <message>
        <source>Refund extra charge</source>
        <translation>Fazla tahsilatın iadesi</translation>
    </message>
    <message>
        <source>Refund the extra charge of %1 on invoice %2 through %3. The payment does not change.</source>
        <translation>%2 faturasındaki %1 tutarlı fazla tahsilat %3 üzerinden iade edilsin. Ödeme değişmez.</translation>
    </message>
    <message>
        <source>refund of the extra charge of %1, %2</source>
        <comment>an amount, an invoice</comment>
        <translation>%1 tutarlı fazla tahsilatın iadesi, %2</translation>
    </message>
    <message>
        <source>Refund the charge…</source>
        <translation>Tahsilatı iade et…</translation>
    </message>
    <message>
        <source>Refund the extra charge</source>
        <translation>Fazla tahsilatı iade et</translation>
    </message>
    <message>
        <source>%1 returns the extra charge on invoice %2 to the customer. The payment and the merchant&apos;s balance do not change.</source>
        <translation>%1, %2 faturasındaki fazla tahsilatı müşteriye iade eder. Ödeme ve işyerinin bakiyesi değişmez.</translation>
    </message>
    <message>
        <source>Move from suspense</source>
        <translation>Askıdan aktarım</translation>
    </message>
    <message>
        <source>Move %1 of case %2 out of suspense, as the entries below show.</source>
        <translation>%2 numaralı vakanın %1 tutarını aşağıdaki kayıtlarla askıdan aktar.</translation>
    </message>
    <message>
        <source>Move from suspense…</source>
        <translation>Askıdan aktar…</translation>
    </message>
    <message>
        <source>This case has %1 in suspense. Move all or part of it to its owner.</source>
        <translation>Bu vakanın askıda %1 tutarı var. Tamamını veya bir kısmını sahibine aktarın.</translation>
    </message>
    <message>
        <source>Record dispute</source>
        <translation>İtiraz kaydı</translation>
    </message>
    <message>
        <source>Record what %1 reported about a dispute of %2 on invoice %3.</source>
        <translation>%3 numaralı faturadaki %2 tutarlı itiraz hakkında %1 bildirimini kaydet.</translation>
    </message>
    <message>
        <source>The debt of %1 from %2 will not be collected.</source>
        <translation>%2 kaynaklı %1 borç tahsil edilemeyecek.</translation>
    </message>
    <message>
        <source>Void settlement file</source>
        <translation>Mutabakat dosyası iptali</translation>
    </message>
    <message>
        <source>Void settlement file %1, and reverse its postings and matches.</source>
        <translation>%1 mutabakat dosyasını iptal et; kayıtlarını ve eşleşmelerini geri al.</translation>
    </message>
    <message>
        <source>voiding %1</source>
        <comment>a file</comment>
        <translation>%1 iptali</translation>
    </message>
    <message>
        <source>Request to void a file</source>
        <translation>Dosya iptali talep et</translation>
    </message>
    <message>
        <source>%1 from %2. Its postings and matches are reversed. You can then import the corrected file.</source>
        <translation>%1, %2. Kayıtları ve eşleşmeleri geri alınır. Ardından doğru dosyayı içe aktarabilirsiniz.</translation>
    </message>
    <message>
        <source>Day close</source>
        <translation>Gün sonu</translation>
    </message>
    <message>
        <source>Close the ledger through %1. A closed day cannot be changed or reopened.</source>
        <translation>Defteri %1 gününün sonuna kadar kapat. Kapatılan gün değiştirilemez ve yeniden açılamaz.</translation>
    </message>
    <message>
        <source>the close of %1</source>
        <comment>a day</comment>
        <translation>%1 gününün kapanışı</translation>
    </message>
    <message>
        <source>Request to close %1</source>
        <comment>a day</comment>
        <translation>%1 için kapanış talebi</translation>
    </message>
    <message>
        <source>A closed day cannot be changed or reopened. Later corrections fall in the open day.</source>
        <translation>Kapatılan gün değiştirilemez ve yeniden açılamaz. Sonraki düzeltmeler açık güne yazılır.</translation>
    </message>
    <message>
        <source>Mark the capture of invoice %1 as not made by %2. The payment of %3 is Authorized again.</source>
        <translation>%1 faturasının provizyon kapaması, %2 tarafından yapılmadı olarak işaretlenecek. %3 tutarlı ödeme yeniden Provizyonda olacak.</translation>
    </message>
    <message>
        <source>Capture</source>
        <translation>Provizyon kapama</translation>
    </message>
    <message>
        <source>Capture %1 of invoice %2 through %3, for %4. Any rest of the authorization is released.</source>
        <translation>%4 için %2 faturasının %1 tutarı %3 üzerinden tahsil edilecek. Provizyonun kalanı serbest bırakılacak.</translation>
    </message>
    <message>
        <source>capture of %1, %2</source>
        <comment>an amount, an invoice</comment>
        <translation>%1 provizyon kapama, %2</translation>
    </message>
    <message>
        <source>Request capture</source>
        <translation>Provizyon kapama talep et</translation>
    </message>
    <message>
        <source>Request capture of %1</source>
        <translation>%1 için kapama talep et</translation>
    </message>
    <message>
        <source>Cancellation</source>
        <translation>İptal</translation>
    </message>
    <message>
        <source>Cancel the %1 payment of invoice %2 at %3, for %4. The customer is not charged.</source>
        <translation>%4 için %2 faturasının %1 tutarlı ödemesi %3 üzerinden iptal edilecek. Müşteriden tahsilat yapılmayacak.</translation>
    </message>
    <message>
        <source>cancellation of %1, %2</source>
        <comment>an amount, an invoice</comment>
        <translation>%1 iptali, %2</translation>
    </message>
    <message>
        <source>Request cancellation</source>
        <translation>İptal talep et</translation>
    </message>
    <message>
        <source>Request cancellation of %1</source>
        <translation>%1 için iptal talep et</translation>
    </message>
    <message>
        <source>Withdrawal</source>
        <translation>Para çekme</translation>
    </message>
    <message>
        <source>withdrawal of %1, %2</source>
        <comment>an amount, a reference</comment>
        <translation>%1 para çekme, %2</translation>
    </message>
    <message>
        <source>Withdrawal %1, sent to %2.</source>
        <translation>Para çekme %1; sağlayıcı: %2.</translation>
    </message>
    <message>
        <source>Mark as paid</source>
        <translation>Ödendi olarak işaretle</translation>
    </message>
    <message>
        <source>Mark the %1 withdrawal %2 as paid by %3, and post it.</source>
        <translation>%2 referanslı %1 para çekme, %3 tarafından ödendi olarak işaretlenecek ve muhasebeleştirilecek.</translation>
    </message>
    <message>
        <source>Mark as not paid</source>
        <translation>Ödenmedi olarak işaretle</translation>
    </message>
    <message>
        <source>Mark the %1 withdrawal %2 as not paid by %3. The amount is released and can be withdrawn again.</source>
        <translation>%2 referanslı %1 para çekme, %3 tarafından ödenmedi olarak işaretlenecek. Bloke kalkar ve tutar yeniden çekilebilir.</translation>
    </message>
    <message>
        <source>Notification change</source>
        <translation>Bildirim değişikliği</translation>
    </message>
    <message>
        <source>Mark as captured</source>
        <translation>Kapatıldı olarak işaretle</translation>
    </message>
    <message>
        <source>Mark as still authorized</source>
        <translation>Hâlâ provizyonda olarak işaretle</translation>
    </message>
    <message>
        <source>Mark as authorized</source>
        <translation>Provizyonda olarak işaretle</translation>
    </message>
    <message>
        <source>Mark as not captured</source>
        <translation>Kapatılmadı olarak işaretle</translation>
    </message>
    <message>
        <source>Mark as canceled</source>
        <translation>İptal edildi olarak işaretle</translation>
    </message>
    <message>
        <source>Mark as not authorized</source>
        <translation>Provizyon alınmadı olarak işaretle</translation>
    </message>
    <message>
        <source>One request and one piece of evidence for all. Each operation gets the outcome that fits it. Limits apply to the total.</source>
        <translation>Tümü için tek talep ve tek kanıt. Her işlem kendisine uyan sonucu alır. Limitler toplama uygulanır.</translation>
    </message>
    <message>
        <source>Mark many as executed</source>
        <translation>Toplu: gerçekleşti</translation>
    </message>
    <message>
        <source>Mark many as not executed</source>
        <translation>Toplu: gerçekleşmedi</translation>
    </message>
    <message>
        <source>Mark invoice %1 as authorized by %2. The hold of %3 can then be captured or canceled.</source>
        <comment>an effect</comment>
        <translation>%1 faturası için %2 provizyon vermiş sayılacak. %3 tutarındaki provizyon bundan sonra kapatılabilir veya iptal edilebilir.</translation>
    </message>
    <message>
        <source>Mark invoice %1 as canceled at %2. The payment of %3 is Canceled, and any reservation is released.</source>
        <comment>an effect</comment>
        <translation>%1 faturası %2 tarafından iptal edilmiş sayılacak. %3 tutarındaki ödeme iptal edilecek, bloke varsa kaldırılacak.</translation>
    </message>
    <message>
        <source>Journal entry</source>
        <translation>Yevmiye fişi</translation>
    </message>
    <message>
        <source>Post %1 as voucher %2, with the entries below.</source>
        <translation>%1 tutarını aşağıdaki kayıtlarla %2 numaralı fiş olarak kaydet.</translation>
    </message>
    <message>
        <source>Request a journal entry</source>
        <translation>Yevmiye fişi talebi</translation>
    </message>
    <message>
        <source>Debits and credits must be equal. A balance at a provider is a debit of its clearing account.</source>
        <translation>Borç ve alacak eşit olmalıdır. Sağlayıcıdaki bakiye, takas hesabına borç yazılır.</translation>
    </message>
    <message>
        <source>Match the %1 bank deposit to %2.</source>
        <comment>an amount, a payout</comment>
        <translation>%1 tutarlı hesaba giriş şununla eşleştirilecek: %2.</translation>
    </message>
    <message>
        <source>the match of %1, %2</source>
        <translation>%1 tutarlı eşleştirme, %2</translation>
    </message>
    <message>
        <source>Approve match of %1</source>
        <translation>%1 eşleştirmesini onayla</translation>
    </message>
    <message>
        <source>marking the %1 charge as refunded, %2</source>
        <translation>%1 tutarlı tahsilatın “iade edildi” olarak işaretlenmesi, %2</translation>
    </message>
    <message>
        <source>Approve marking %1 as refunded</source>
        <translation>%1 için “iade edildi” işaretini onayla</translation>
    </message>
    <message>
        <source>Approve refund of the extra %1</source>
        <translation>%1 fazla tahsilatın iadesini onayla</translation>
    </message>
    <message>
        <source>marking %1 as captured, %2</source>
        <translation>%1 tutarının “kapatıldı” olarak işaretlenmesi, %2</translation>
    </message>
    <message>
        <source>Request to mark %1 as captured</source>
        <translation>%1 için “kapatıldı” talep et</translation>
    </message>
    <message>
        <source>Approve marking %1 as captured</source>
        <translation>%1 için “kapatıldı” işaretini onayla</translation>
    </message>
    <message>
        <source>marking %1 as charged, %2</source>
        <translation>%1 tutarının “tahsil edildi” olarak işaretlenmesi, %2</translation>
    </message>
    <message>
        <source>Request to mark %1 as charged</source>
        <translation>%1 için “tahsil edildi” talep et</translation>
    </message>
    <message>
        <source>Approve marking %1 as charged</source>
        <translation>%1 için “tahsil edildi” işaretini onayla</translation>
    </message>
    <message>
        <source>marking %1 as not captured, %2</source>
        <translation>%1 tutarının “kapatılmadı” olarak işaretlenmesi, %2</translation>
    </message>
    <message>
        <source>Request to mark %1 as not captured</source>
        <translation>%1 için “kapatılmadı” talep et</translation>
    </message>
    <message>
        <source>Approve marking %1 as not captured</source>
        <translation>%1 için “kapatılmadı” işaretini onayla</translation>
    </message>
    <message>
        <source>marking %1 as canceled, %2</source>
        <translation>%1 tutarının “iptal edildi” olarak işaretlenmesi, %2</translation>
    </message>
    <message>
        <source>Request to mark %1 as canceled</source>
        <translation>%1 için “iptal edildi” talep et</translation>
    </message>
    <message>
        <source>Approve marking %1 as canceled</source>
        <translation>%1 için “iptal edildi” işaretini onayla</translation>
    </message>
    <message>
        <source>marking %1 as not authorized, %2</source>
        <translation>%1 tutarının “provizyon alınmadı” olarak işaretlenmesi, %2</translation>
    </message>
    <message>
        <source>Request to mark %1 as not authorized</source>
        <translation>%1 için “provizyon alınmadı” talep et</translation>
    </message>
    <message>
        <source>Approve marking %1 as not authorized</source>
        <translation>%1 için “provizyon alınmadı” işaretini onayla</translation>
    </message>
    <message>
        <source>marking %1 as not charged, %2</source>
        <translation>%1 tutarının “tahsil edilmedi” olarak işaretlenmesi, %2</translation>
    </message>
    <message>
        <source>Request to mark %1 as not charged</source>
        <translation>%1 için “tahsil edilmedi” talep et</translation>
    </message>
    <message>
        <source>Approve marking %1 as not charged</source>
        <translation>%1 için “tahsil edilmedi” işaretini onayla</translation>
    </message>
    <message>
        <source>Mark invoice %1 as charged by %2. %3 goes to %4.</source>
        <translation>Fatura %1, %2 tarafından tahsil edilmiş sayılacak. %3, %4 işyerine geçecek.</translation>
    </message>
    <message>
        <source>Mark invoice %1 as charged by %2. %3 goes from customer %5 to %4.</source>
        <translation>Fatura %1, %2 tarafından tahsil edilmiş sayılacak. %3, %5 müşterisinden %4 işyerine geçecek.</translation>
    </message>
    <message>
        <source>marking %1 as authorized, %2</source>
        <translation>%1 tutarının “provizyonda” olarak işaretlenmesi, %2</translation>
    </message>
    <message>
        <source>Request to mark %1 as authorized</source>
        <translation>%1 için “provizyonda” talep et</translation>
    </message>
    <message>
        <source>Approve marking %1 as authorized</source>
        <translation>%1 için “provizyonda” işaretini onayla</translation>
    </message>
    <message>
        <source>Mark invoice %1 as not charged by %2. The payment of %3 fails, and any reservation is released.</source>
        <translation>Fatura %1, %2 tarafından tahsil edilmemiş sayılacak. %3 tutarlı ödeme başarısız olacak, varsa blokesi çözülecek.</translation>
    </message>
    <message>
        <source>marking %1 as executed</source>
        <translation>%1 için “gerçekleşti” işareti</translation>
    </message>
    <message>
        <source>Request to mark %1 as executed</source>
        <translation>%1 için “gerçekleşti” talep et</translation>
    </message>
    <message>
        <source>Approve marking %1 as executed</source>
        <translation>%1 için “gerçekleşti” işaretini onayla</translation>
    </message>
    <message>
        <source>Mark %1 as executed by %2, %3 in total.</source>
        <translation>%2 sağlayıcısındaki %1 “gerçekleşti” sayılacak; toplam %3.</translation>
    </message>
    <message>
        <source>marking %1 as not executed</source>
        <translation>%1 için “gerçekleşmedi” işareti</translation>
    </message>
    <message>
        <source>Request to mark %1 as not executed</source>
        <translation>%1 için “gerçekleşmedi” talep et</translation>
    </message>
    <message>
        <source>Approve marking %1 as not executed</source>
        <translation>%1 için “gerçekleşmedi” işaretini onayla</translation>
    </message>
    <message>
        <source>Mark %1 as not executed by %2, %3 in total.</source>
        <translation>%2 sağlayıcısındaki %1 “gerçekleşmedi” sayılacak; toplam %3.</translation>
    </message>
    <message>
        <source>Refund %1 of invoice %2 from %4 to its customer, through %3.</source>
        <translation>Fatura %2 için %1, %3 üzerinden %4 işyerinden müşterisine iade edilecek.</translation>
    </message>
    <message>
        <source>Refund %1 of invoice %2 from %4 to customer %5, through %3.</source>
        <translation>Fatura %2 için %1, %3 üzerinden %4 işyerinden %5 müşterisine iade edilecek.</translation>
    </message>
    <message>
        <source>Approve refund of %1, %2</source>
        <translation>%1 iadeyi onayla, %2</translation>
    </message>
    <message>
        <source>Approve capture of %1, %2</source>
        <translation>%1 provizyon kapamayı onayla, %2</translation>
    </message>
    <message>
        <source>Approve cancellation of %1, %2</source>
        <translation>%1 iptalini onayla, %2</translation>
    </message>
    <message>
        <source>The refund of invoice %1 was sent to %2.</source>
        <translation>Fatura %1 için iade, %2 sağlayıcısına gönderildi.</translation>
    </message>
    <message>
        <source>marking %1 as refunded, %2</source>
        <translation>%1 tutarının “iade edildi” olarak işaretlenmesi, %2</translation>
    </message>
    <message>
        <source>Request to mark %1 as refunded</source>
        <translation>%1 için “iade edildi” talep et</translation>
    </message>
    <message>
        <source>marking %1 as not refunded, %2</source>
        <translation>%1 tutarının “iade edilmedi” olarak işaretlenmesi, %2</translation>
    </message>
    <message>
        <source>Request to mark %1 as not refunded</source>
        <translation>%1 için “iade edilmedi” talep et</translation>
    </message>
    <message>
        <source>Approve marking %1 as not refunded</source>
        <translation>%1 için “iade edilmedi” işaretini onayla</translation>
    </message>
    <message>
        <source>Pay out %1 for %2 through %3 (reference %4).</source>
        <translation>%2 için %3 üzerinden %1 ödenecek (referans %4).</translation>
    </message>
    <message>
        <source>Approve withdrawal of %1, %2</source>
        <translation>%1 para çekmeyi onayla, %2</translation>
    </message>
    <message>
        <source>marking %1 as paid, %2</source>
        <translation>%1 tutarının “ödendi” olarak işaretlenmesi, %2</translation>
    </message>
    <message>
        <source>Request to mark %1 as paid</source>
        <translation>%1 için “ödendi” talep et</translation>
    </message>
    <message>
        <source>Approve marking %1 as paid</source>
        <translation>%1 için “ödendi” işaretini onayla</translation>
    </message>
    <message>
        <source>marking %1 as not paid, %2</source>
        <translation>%1 tutarının “ödenmedi” olarak işaretlenmesi, %2</translation>
    </message>
    <message>
        <source>Request to mark %1 as not paid</source>
        <translation>%1 için “ödenmedi” talep et</translation>
    </message>
    <message>
        <source>Approve marking %1 as not paid</source>
        <translation>%1 için “ödenmedi” işaretini onayla</translation>
    </message>
    <message>
        <source>the posting of a %1 difference, %2</source>
        <translation>%1 tutarlı farkın muhasebeleştirilmesi, %2</translation>
    </message>
    <message>
        <source>Approve posting of %1</source>
        <translation>%1 tutarlı kaydı onayla</translation>
    </message>
    <message>
        <source>the move of %1 from suspense, %2</source>
        <translation>askıdan %1 aktarım, %2</translation>
    </message>
    <message>
        <source>Approve move of %1</source>
        <translation>%1 aktarımı onayla</translation>
    </message>
    <message>
        <source>the entry of a %1 dispute, %2</source>
        <translation>%1 tutarlı itiraz kaydı, %2</translation>
    </message>
    <message>
        <source>Approve dispute entry of %1</source>
        <translation>%1 tutarlı itiraz kaydını onayla</translation>
    </message>
    <message>
        <source>Reverse the write-off of %1, and close case %2.</source>
        <translation>%1 tutarlı zarar kaydı iptal edilecek ve vaka %2 kapatılacak.</translation>
    </message>
    <message>
        <source>Write off %1, and close case %2.</source>
        <translation>%1 zarar yazılacak ve vaka %2 kapatılacak.</translation>
    </message>
    <message>
        <source>the write-off of %1, %2</source>
        <translation>%1 tutarlı zarar kaydı, %2</translation>
    </message>
    <message>
        <source>Approve write-off of %1</source>
        <translation>%1 tutarlı zarar kaydını onayla</translation>
    </message>
    <message>
        <source>Unmatch the %1 bank deposit from %2. The payout is expected again.</source>
        <translation>%1 tutarlı hesaba girişin %2 ile eşleştirmesi kaldırılacak. Hakediş yeniden beklenecek.</translation>
    </message>
    <message>
        <source>the unmatching of %1, %2</source>
        <translation>%1 tutarlı eşleştirmenin kaldırılması, %2</translation>
    </message>
    <message>
        <source>Approve unmatching of %1</source>
        <translation>%1 eşleştirmesinin kaldırılmasını onayla</translation>
    </message>
    <message>
        <source>the closing of case %1</source>
        <translation>vaka %1 kapanışı</translation>
    </message>
    <message>
        <source>Approve closing case %1</source>
        <translation>Vaka %1 kapanışını onayla</translation>
    </message>
    <message>
        <source>Approve applying the file</source>
        <translation>Dosyanın işlenmesini onayla</translation>
    </message>
    <message>
        <source>Approve voiding the file</source>
        <translation>Dosya iptalini onayla</translation>
    </message>
    <message>
        <source>Approve the close of %1</source>
        <translation>%1 gününün kapanışını onayla</translation>
    </message>
    <message>
        <source>the journal entry of %1, %2</source>
        <translation>%1 tutarlı yevmiye fişi, %2</translation>
    </message>
    <message>
        <source>Approve journal entry of %1</source>
        <translation>%1 tutarlı yevmiye fişini onayla</translation>
    </message>
    <message>
        <source>the change of “%1”</source>
        <translation>“%1” değişikliği</translation>
    </message>
    <message>
        <source>Add %1 to the account of %2.</source>
        <translation>%2 hesabına %1 yüklenecek.</translation>
    </message>
    <message>
        <source>Approve funding of %1</source>
        <translation>%1 bakiye yüklemeyi onayla</translation>
    </message>
    <message>
        <source>Confirm file layout</source>
        <translation>Dosya düzenini teyit etme</translation>
    </message>
    <message>
        <source>Read later files like %1 in the same way, without asking.</source>
        <comment>a file</comment>
        <translation>%1 gibi sonraki dosyaları sormadan aynı şekilde oku.</translation>
    </message>
    <message>
        <source>confirming the layout of %1</source>
        <comment>a file</comment>
        <translation>%1 dosyasının düzen teyidi</translation>
    </message>
    <message>
        <source>Approve the layout</source>
        <translation>Düzeni onayla</translation>
    </message>
    <message>
        <source>Request to confirm a layout</source>
        <translation>Düzen teyidi talep et</translation>
    </message>
    <message>
        <source>%1 from %2. Confirm only if nothing below changes the money. Otherwise upload the file and map its columns.</source>
        <translation>%1 (%2). Yalnızca aşağıdakilerin hiçbiri parayı etkilemiyorsa teyit edin. Aksi halde dosyayı yükleyip sütunlarını eşleyin.</translation>
    </message>
</context>
<context>
    <name>ActionWords</name>
    <message>
        <source>invoice %1</source>
        <translation>fatura %1</translation>
    </message>
    <message>
        <source>approve %1</source>
        <translation>onay (%1)</translation>
    </message>
    <message>
        <source>reject %1</source>
        <translation>ret (%1)</translation>
    </message>
    <message>
        <source>send back %1</source>
        <translation>geri gönderme (%1)</translation>
    </message>
    <message>
        <source>withdraw %1</source>
        <translation>geri çekme (%1)</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1: %2.</translation>
    </message>
    <message>
        <source>%1, %2 ago</source>
        <comment>who, how long</comment>
        <translation>%1, %2 önce</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>süresi doldu</translation>
    </message>
    <message>
        <source>%1 left</source>
        <comment>how long</comment>
        <translation>%1 kaldı</translation>
    </message>
    <message>
        <source>expired %1</source>
        <comment>when</comment>
        <translation>süresi doldu: %1</translation>
    </message>
    <message>
        <source>expires %1, in %2</source>
        <comment>when, how long</comment>
        <translation>son onay %1, %2 kaldı</translation>
    </message>
    <message>
        <source>Approved</source>
        <translation>Onaylandı</translation>
    </message>
    <message>
        <source>Rejected</source>
        <translation>Reddedildi</translation>
    </message>
    <message>
        <source>Sent back</source>
        <translation>Geri gönderildi</translation>
    </message>
    <message>
        <source>Withdrawn</source>
        <translation>Geri çekildi</translation>
    </message>
    <message>
        <source>Expired</source>
        <translation>Süresi doldu</translation>
    </message>
    <message>
        <source>Executing</source>
        <translation>İşleniyor</translation>
    </message>
    <message>
        <source>Executed</source>
        <translation>Gerçekleşti</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Başarısız</translation>
    </message>
    <message>
        <source>requested</source>
        <translation>talep etti</translation>
    </message>
    <message>
        <source>approved</source>
        <translation>onayladı</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>reddetti</translation>
    </message>
    <message numerus="yes">
        <source>%n bytes</source>
        <translation>
            <numerusform>%n bayt</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a state, what was asked for</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1, by %2: %3</source>
        <comment>what, who, how it stands</comment>
        <translation>%1, talep eden %2: %3</translation>
    </message>
    <message numerus="yes">
        <source>%n other requests for this payment</source>
        <translation>
            <numerusform>Bu ödeme için %n talep daha</numerusform>
        </translation>
    </message>
    <message>
        <source>settlement file %1</source>
        <translation>mutabakat dosyası %1</translation>
    </message>
    <message>
        <source>case %1</source>
        <translation>vaka %1</translation>
    </message>
    <message>
        <source>The database was restored or promoted. Check with the provider before you request it again.</source>
        <translation>Veritabanı geri yüklendi veya yedek sunucuya geçildi. Yeniden talep etmeden önce sağlayıcıdan teyit alın.</translation>
    </message>
    <message>
        <source>The provider&apos;s own evidence contradicts this request.</source>
        <translation>Sağlayıcının kayıtları bu taleple çelişiyor.</translation>
    </message>
    <message>
        <source>This payment may already be refunded at the provider. Check there first.</source>
        <translation>Bu ödeme sağlayıcıda zaten iade edilmiş olabilir. Önce kontrol edin.</translation>
    </message>
    <message>
        <source>Fewer than two finance approvers will remain.</source>
        <translation>İkiden az finans onaycısı kalacak.</translation>
    </message>
    <message>
        <source>This payment has an equal refund or an overcharge. Confirm that this refund is a separate one.</source>
        <translation>Bu ödemede aynı tutarda bir iade veya fazla tahsilat var. Bu iadenin ayrı bir işlem olduğunu teyit edin.</translation>
    </message>
    <message>
        <source>Pending</source>
        <translation>Onay bekliyor</translation>
    </message>
    <message>
        <source>Outdated</source>
        <translation>Güncel değil</translation>
    </message>
    <message>
        <source>Outcome unknown</source>
        <translation>Sonuç belirsiz</translation>
    </message>
    <message>
        <source>One approval received. Another approver is required.</source>
        <translation>İlk onay verildi. Bir onay daha gerekiyor.</translation>
    </message>
    <message>
        <source>Pending approval. No money has been moved.</source>
        <translation>Onay bekliyor. Henüz para hareketi olmadı.</translation>
    </message>
    <message>
        <source>Queued for execution. No money has been moved yet.</source>
        <translation>İşlem sırasına alındı. Henüz para hareketi olmadı.</translation>
    </message>
    <message>
        <source>Queued since %1: no running engine has the actions role. No money has been moved yet.</source>
        <translation>Sıraya alındı (%1), ancak actions rolünde çalışan motor yok. Henüz para hareketi olmadı.</translation>
    </message>
    <message>
        <source>The request is being executed.</source>
        <translation>Talep işleniyor.</translation>
    </message>
    <message>
        <source>Executed as approved.</source>
        <translation>Onaylandığı şekilde gerçekleşti.</translation>
    </message>
    <message>
        <source>No money was moved.</source>
        <translation>Para hareketi olmadı.</translation>
    </message>
    <message>
        <source>Withdrawn by %1. No money was moved.</source>
        <translation>%1 talebi geri çekti. Para hareketi olmadı.</translation>
    </message>
    <message>
        <source>The record changed after the request. No money was moved. Submit a new request if needed.</source>
        <translation>İlgili kayıt talepten sonra değişti. Para hareketi olmadı. Gerekirse yeni bir talep oluşturun.</translation>
    </message>
    <message>
        <source>This request has expired. No money was moved. Submit a new request if needed.</source>
        <translation>Talebin süresi doldu. Para hareketi olmadı. Gerekirse yeni bir talep oluşturun.</translation>
    </message>
    <message>
        <source>Execution failed. Any reserved funds were released.</source>
        <translation>İşlem başarısız oldu. Varsa bloke kaldırıldı.</translation>
    </message>
    <message>
        <source>Any reserved funds were released.</source>
        <translation>Varsa bloke kaldırıldı.</translation>
    </message>
    <message>
        <source>No response from %1. The funds stay reserved while status inquiries continue. Do not submit a second request.</source>
        <translation>%1 yanıt vermedi. Durum sorguları sürerken tutar blokede kalır. İkinci bir talep oluşturmayın.</translation>
    </message>
    <message>
        <source>the provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Requested by customer</source>
        <translation>Müşteri talebi</translation>
    </message>
    <message>
        <source>Requested by merchant</source>
        <translation>İşyeri talebi</translation>
    </message>
    <message>
        <source>Duplicate payment</source>
        <translation>Mükerrer ödeme</translation>
    </message>
    <message>
        <source>Incorrect amount</source>
        <translation>Hatalı tutar</translation>
    </message>
    <message>
        <source>Fraudulent</source>
        <translation>Sahte işlem</translation>
    </message>
    <message>
        <source>Outcome confirmed by provider</source>
        <translation>Sağlayıcı sonucu teyit etti</translation>
    </message>
    <message>
        <source>File validated and reviewed</source>
        <translation>Dosya doğrulandı ve incelendi</translation>
    </message>
    <message>
        <source>Investigated</source>
        <translation>İnceleme tamamlandı</translation>
    </message>
    <message>
        <source>Policy change</source>
        <translation>Politika değişikliği</translation>
    </message>
    <message>
        <source>Operator left or is on leave</source>
        <translation>İşten ayrılma veya izin</translation>
    </message>
    <message>
        <source>Change of duties</source>
        <translation>Görev değişikliği</translation>
    </message>
    <message>
        <source>Login may be compromised</source>
        <translation>Hesap ele geçirilmiş olabilir</translation>
    </message>
    <message>
        <source>Other</source>
        <translation>Diğer</translation>
    </message>
    <message>
        <source>Provider statement</source>
        <translation>Sağlayıcı yazısı</translation>
    </message>
    <message>
        <source>Settlement file line</source>
        <translation>Mutabakat dosyası satırı</translation>
    </message>
    <message>
        <source>Bank confirmation</source>
        <translation>Banka teyidi</translation>
    </message>
    <message>
        <source>sent back</source>
        <translation>geri gönderdi</translation>
    </message>
    <message>
        <source>A call to the provider may still be in flight. You can approve now; execution waits until the send deadline has passed.</source>
        <translation>Sağlayıcıya gönderilen istek hâlâ işlemde olabilir. Onay verebilirsiniz; işlem, gönderim süresi dolduktan sonra gerçekleşir.</translation>
    </message>
    <message>
        <source>The file has no control totals to check.</source>
        <translation>Dosyada kontrol toplamı yok.</translation>
    </message>
    <message>
        <source>The source account has insufficient funds. The request fails unless the account is funded first.</source>
        <translation>Kaynak hesabın bakiyesi yetersiz. Hesaba para girmezse işlem başarısız olur.</translation>
    </message>
    <message>
        <source>%1 of %2 approvals</source>
        <translation>%1 / %2 onay</translation>
    </message>
    <message>
        <source>Full amount</source>
        <translation>Tutarın tamamı</translation>
    </message>
    <message>
        <source>Partial, of %1</source>
        <translation>Kısmi (toplam %1)</translation>
    </message>
    <message numerus="yes">
        <source>%1 made %n requests in 24 hours</source>
        <translation>
            <numerusform>%1 son 24 saatte %n talep oluşturdu</numerusform>
        </translation>
    </message>
    <message>
        <source>account %1</source>
        <translation>hesap %1</translation>
    </message>
    <message>
        <source>Setup change</source>
        <translation>Tanım değişikliği</translation>
    </message>
    <message>
        <source>The requester knows this password and could sign in with it. Confirm with the operator first.</source>
        <translation>Talep eden bu parolayı biliyor ve onunla oturum açabilir. Önce ilgili operatörle teyit edin.</translation>
    </message>
    <message>
        <source>The requester knows this finance operator&apos;s password and could approve requests with it. Confirm with the operator first.</source>
        <translation>Talep eden kişi bu finans operatörünün parolasını biliyor ve bununla talepleri onaylayabilir. Önce operatörden teyit alın.</translation>
    </message>
    <message>
        <source>This is a merchant&apos;s collection account. If the merchant is enabled again, its payments in this currency go to the suspense account.</source>
        <translation>Bu hesap bir işyerinin tahsilat hesabıdır. İşyeri yeniden etkinleştirilirse bu para birimindeki ödemeleri askı hesabına aktarılır.</translation>
    </message>
    <message>
        <source>Charged in error by the provider</source>
        <translation>Sağlayıcı hatalı tahsil etti</translation>
    </message>
    <message>
        <source>Listed in the provider&apos;s statement</source>
        <translation>Sağlayıcının ekstresinde var</translation>
    </message>
    <message>
        <source>Listed in the customer&apos;s bank statement</source>
        <translation>Müşterinin banka ekstresinde var</translation>
    </message>
    <message>
        <source>Missing from the provider&apos;s complete statement</source>
        <translation>Sağlayıcının eksiksiz ekstresinde yok</translation>
    </message>
    <message>
        <source>Request never reached the provider</source>
        <translation>İstek sağlayıcıya hiç ulaşmadı</translation>
    </message>
    <message>
        <source>Opening balance</source>
        <translation>Açılış bakiyesi</translation>
    </message>
    <message>
        <source>Closing balance</source>
        <translation>Kapanış bakiyesi</translation>
    </message>
    <message>
        <source>Payment</source>
        <translation>Ödeme</translation>
    </message>
    <message>
        <source>Resolved payment</source>
        <translation>Sonuçlandırılan ödeme</translation>
    </message>
    <message>
        <source>Funding</source>
        <translation>Fonlama</translation>
    </message>
    <message>
        <source>Transfer</source>
        <translation>Virman</translation>
    </message>
    <message>
        <source>Refund</source>
        <translation>İade</translation>
    </message>
    <message>
        <source>Failed refund</source>
        <translation>Başarısız iade</translation>
    </message>
    <message>
        <source>Adjustment</source>
        <translation>Düzeltme</translation>
    </message>
    <message>
        <source>Chargeback</source>
        <translation>Ters ibraz</translation>
    </message>
    <message>
        <source>Provider fee</source>
        <translation>Sağlayıcı komisyonu</translation>
    </message>
    <message>
        <source>Payout</source>
        <translation>Hakediş</translation>
    </message>
    <message>
        <source>Write-off</source>
        <translation>Zarar kaydı</translation>
    </message>
    <message>
        <source>The customer is owed this charge, and posting does not refund it. The case stays listed until it is refunded.</source>
        <translation>Bu tahsilat müşteriye borçtur; muhasebeleştirmek onu iade etmez. Vaka, iade edilene kadar listede kalır.</translation>
    </message>
    <message>
        <source>This payment was charged twice. To return only the second charge, refund it from its case instead.</source>
        <translation>Bu ödeme iki kez tahsil edildi. Yalnızca ikinci tahsilatı iade etmek için vakasını kullanın.</translation>
    </message>
    <message>
        <source>Invoice %1, %2</source>
        <translation>Fatura %1, %2</translation>
    </message>
    <message>
        <source>%1, net paid %2</source>
        <comment>a status, an amount</comment>
        <translation>%1, net ödenen %2</translation>
    </message>
    <message>
        <source>Provider&apos;s report is wrong</source>
        <translation>Sağlayıcının bildirimi hatalı</translation>
    </message>
    <message>
        <source>This charge has not been refunded, and a closed case cannot be refunded here. If there was no such charge, use the reason “Provider&apos;s report is wrong”.</source>
        <translation>Bu tahsilat iade edilmedi; kapatılan vaka buradan iade edilemez. Böyle bir tahsilat yoksa “Sağlayıcının bildirimi hatalı” gerekçesini kullanın.</translation>
    </message>
    <message>
        <source>The payment itself has a refund or chargeback. Confirm that it was not meant for this charge.</source>
        <translation>Ödemenin kendisinde iade veya ters ibraz var. Bunun bu tahsilat için yapılmadığını doğrulayın.</translation>
    </message>
    <message>
        <source>This provider&apos;s refund call names the payment, not the charge. Confirm that it holds both charges.</source>
        <translation>Bu sağlayıcının iade çağrısı tahsilatı değil, ödemeyi belirtir. Sağlayıcıda iki tahsilatın da bulunduğunu doğrulayın.</translation>
    </message>
    <message>
        <source>Another merchant uses this provider. Both will charge through the same provider account.</source>
        <translation>Bu sağlayıcıyı başka bir işyeri kullanıyor. İkisi de aynı sağlayıcı hesabından tahsilat yapacak.</translation>
    </message>
    <message>
        <source>Every merchant may use this provider now. Afterwards, the others need a grant.</source>
        <translation>Bu sağlayıcıyı şu anda her işyeri kullanabiliyor. Bundan sonra diğerlerine yetki verilmesi gerekir.</translation>
    </message>
    <message>
        <source>This customer&apos;s wallet has a balance. Afterwards, only its account number identifies it.</source>
        <translation>Bu müşterinin cüzdanında bakiye var. Bundan sonra cüzdan yalnızca hesap numarasıyla tanınır.</translation>
    </message>
    <message>
        <source>Wrong file</source>
        <translation>Yanlış dosya</translation>
    </message>
    <message>
        <source>File was read incorrectly</source>
        <translation>Dosya hatalı okundu</translation>
    </message>
    <message>
        <source>Owner identified</source>
        <translation>Sahibi belirlendi</translation>
    </message>
    <message>
        <source>No owner can be found</source>
        <translation>Sahibi bulunamıyor</translation>
    </message>
    <message>
        <source>Notice from the provider</source>
        <translation>Sağlayıcının bildirimi</translation>
    </message>
    <message>
        <source>Voided file</source>
        <translation>İptal edilen dosya</translation>
    </message>
    <message>
        <source>Debt</source>
        <translation>Borç</translation>
    </message>
    <message>
        <source>Move from suspense</source>
        <translation>Askıdan aktarım</translation>
    </message>
    <message>
        <source>Suspense is used because the account is unknown or closed.</source>
        <translation>Hesap bilinmediği veya kapalı olduğu için askı hesabı kullanılıyor.</translation>
    </message>
    <message>
        <source>A later file from before the upgrade may repeat these lines. Void and import that one again too.</source>
        <translation>Yükseltmeden önce aktarılan daha yeni bir dosya bu satırları tekrarlıyor olabilir. Onu da iptal edip yeniden aktarın.</translation>
    </message>
    <message>
        <source>These rows were fetched. They return only if you fetch their days again.</source>
        <translation>Bu satırlar sağlayıcıdan çekildi. Yalnızca o günleri yeniden çekerseniz geri gelirler.</translation>
    </message>
    <message>
        <source>The account has too little. It will owe the rest, and its next credits pay that first.</source>
        <translation>Hesabın bakiyesi yetersiz. Kalan tutar borç olur ve sonraki alacaklardan öncelikle düşülür.</translation>
    </message>
    <message>
        <source>The amount of this payment&apos;s disputes is posted from a case, with its own approval.</source>
        <translation>Bu ödemenin itiraz tutarı, ayrı bir onayla vakadan muhasebeleştirilir.</translation>
    </message>
    <message>
        <source>Checklist reviewed</source>
        <translation>Kontrol listesi incelendi</translation>
    </message>
    <message>
        <source>Payouts of other files are matched again afterwards, and posted if their deposits still fit.</source>
        <translation>Diğer dosyaların hakedişleri ardından yeniden eşleştirilir; hesap girişleri hâlâ uyuyorsa muhasebeleştirilir.</translation>
    </message>
    <message>
        <source>The provider did not carry it out. Open the payment to see its status and the reason.</source>
        <translation>Sağlayıcı işlemi gerçekleştirmedi. Durumunu ve nedenini görmek için ödemeyi açın.</translation>
    </message>
    <message>
        <source>Order fulfilled</source>
        <translation>Sipariş teslim edildi</translation>
    </message>
    <message>
        <source>Order canceled</source>
        <translation>Sipariş iptal edildi</translation>
    </message>
    <message>
        <source>withdrawal %1</source>
        <translation>para çekme %1</translation>
    </message>
    <message>
        <source>The withdrawal is not sent, and its amount is released.</source>
        <translation>Para çekme gönderilmez ve blokesi kaldırılır.</translation>
    </message>
    <message>
        <source>This request can no longer be approved. Open the withdrawal to see its outcome.</source>
        <translation>Bu talep artık onaylanamaz. Sonucunu görmek için para çekmeyi açın.</translation>
    </message>
    <message>
        <source>The withdrawal was not paid, and its amount is released.</source>
        <translation>Para çekme ödenmedi ve blokesi kaldırıldı.</translation>
    </message>
    <message>
        <source>Sent, but not confirmed as paid yet. The amount stays reserved.</source>
        <translation>Gönderildi, ancak ödendiği henüz doğrulanmadı. Tutar blokede kalır.</translation>
    </message>
    <message>
        <source>Above the merchant&apos;s threshold</source>
        <translation>İşyerinin eşiğinin üzerinde</translation>
    </message>
    <message>
        <source>Exceeds the merchant&apos;s daily limit</source>
        <translation>İşyerinin günlük limitini aşıyor</translation>
    </message>
    <message>
        <source>Withdrawal</source>
        <translation>Para çekme</translation>
    </message>
    <message>
        <source>Returned withdrawal</source>
        <translation>Geri dönen para çekme</translation>
    </message>
    <message>
        <source>New destination</source>
        <translation>Yeni alıcı hesap</translation>
    </message>
    <message>
        <source>Returned from this destination before</source>
        <translation>Bu hesaptan daha önce geri döndü</translation>
    </message>
    <message>
        <source>Skipped and left unchanged: %1 of %2.</source>
        <translation>Atlanan ve değiştirilmeyen: %1 / %2.</translation>
    </message>
    <message>
        <source>Contrary evidence: %1</source>
        <translation>Aksi yönde kanıt: %1</translation>
    </message>
    <message>
        <source>This is another merchant&apos;s account or wallet. Both will be able to spend its money.</source>
        <translation>Bu, başka bir işyerinin hesabı veya cüzdanı. Parayı ikisi de harcayabilecek.</translation>
    </message>
    <message>
        <source>Another merchant can debit this account too.</source>
        <translation>Bu hesabı başka bir işyeri de borçlandırabiliyor.</translation>
    </message>
    <message>
        <source>A payment method is unknown. If Stripe does not know it either, it refuses every checkout.</source>
        <translation>Ödeme yöntemlerinden biri tanınmıyor. Stripe da tanımıyorsa her ödeme sayfasını reddeder.</translation>
    </message>
    <message>
        <source>This request resolves none of its %1.</source>
        <comment>a number of payments</comment>
        <translation>Bu talep, içerdiği %1 arasından hiçbirini sonuçlandırmıyor.</translation>
    </message>
    <message>
        <source>Sent back, and no longer waiting for %1.</source>
        <translation>Geri gönderildi; artık %1 kullanıcısını beklemiyor.</translation>
    </message>
    <message>
        <source>Sent back to %1, who can edit and resubmit it, or withdraw it.</source>
        <translation>%1 kullanıcısına geri gönderildi. Talep düzenlenip yeniden gönderilebilir veya geri çekilebilir.</translation>
    </message>
    <message>
        <source>Dispute won</source>
        <translation>Kazanılan itiraz</translation>
    </message>
    <message>
        <source>An admin can add an operator with the finance role, or raise a limit, in Setup. If nobody can approve that change either, run “tekild admin operator add”.</source>
        <translation>Bir yönetici Tanımlar sayfasında finans rolünde operatör ekleyebilir veya limiti yükseltebilir. Bu değişikliği de onaylayacak kimse yoksa “tekild admin operator add” komutunu çalıştırın.</translation>
    </message>
    <message>
        <source>Nobody can approve this request yet.</source>
        <translation>Bu talebi onaylayabilecek kimse henüz yok.</translation>
    </message>
    <message>
        <source>This request needs two approvers, and only %1 can approve it.</source>
        <translation>Bu talep iki onaycı gerektiriyor, ancak yalnızca %1 onaylayabilir.</translation>
    </message>
    <message>
        <source>Nothing changes until two of these operators approve: %1.</source>
        <translation>Şu operatörlerden ikisi onaylayana kadar hiçbir şey değişmez: %1.</translation>
    </message>
    <message>
        <source>Nothing changes until one of these operators approves: %1.</source>
        <translation>Şu operatörlerden biri onaylayana kadar hiçbir şey değişmez: %1.</translation>
    </message>
    <message>
        <source>This payment only asked for a hold. Mark it as charged only if the provider has captured it.</source>
        <translation>Bu ödeme yalnızca provizyon istedi. Yalnızca sağlayıcı provizyonu kapattıysa tahsil edildi olarak işaretleyin.</translation>
    </message>
    <message>
        <source>Account %1 owes %2</source>
        <translation>%1 numaralı hesabın borcu: %2</translation>
    </message>
    <message>
        <source>Evidence now contradicts this request. No money was moved.</source>
        <translation>Kanıtlar artık bu taleple çelişiyor. Para hareketi olmadı.</translation>
    </message>
    <message>
        <source>rejected an earlier request</source>
        <translation>önceki bir talebi reddetti</translation>
    </message>
    <message>
        <source>sent back an earlier request</source>
        <translation>önceki bir talebi geri gönderdi</translation>
    </message>
    <message>
        <source>added a note</source>
        <translation>not ekledi</translation>
    </message>
    <message>
        <source>This charge may belong to a payment. Accept or reject the suggested match first.</source>
        <translation>Bu tahsilat bir ödemeye ait olabilir. Önce eşleştirme önerisini kabul edin veya reddedin.</translation>
    </message>
    <message>
        <source>A later report from the provider agrees with Tekil again. Confirm which one is current.</source>
        <translation>Sağlayıcının sonraki bir bildirimi yeniden Tekil ile uyuşuyor. Hangisinin güncel olduğunu doğrulayın.</translation>
    </message>
    <message>
        <source>The report has another provider reference than the payment. Confirm that it concerns this charge.</source>
        <translation>Bildirimdeki sağlayıcı referansı ödemeninkinden farklı. Bu tahsilatla ilgili olduğunu doğrulayın.</translation>
    </message>
    <message>
        <source>This payment already has a refund, chargeback or decline. Confirm that this is a separate movement.</source>
        <translation>Bu ödemede zaten bir iade, ters ibraz veya ret var. Bunun ayrı bir hareket olduğunu doğrulayın.</translation>
    </message>
    <message>
        <source>Its invoice or reference has been used again since, so it may now be paid twice.</source>
        <translation>Faturası veya referansı sonradan yeniden kullanıldı; iki kez ödenmiş olabilir.</translation>
    </message>
    <message>
        <source>The payment is corrected to Completed, and its charge can no longer be refunded here.</source>
        <translation>Ödeme Tamamlandı olarak düzeltilir ve tahsilatı artık buradan iade edilemez.</translation>
    </message>
    <message>
        <source>This line may belong to an operation of the same amount. Check that first.</source>
        <translation>Bu satır aynı tutardaki bir işleme ait olabilir. Önce bunu kontrol edin.</translation>
    </message>
    <message>
        <source>voucher %1</source>
        <translation>fiş %1</translation>
    </message>
    <message>
        <source>Remainder that no report will settle</source>
        <translation>Hiçbir raporun kapatmayacağı kalan tutar</translation>
    </message>
    <message>
        <source>This opens a new suspense case. To end one, use its action Move from suspense.</source>
        <translation>Bu işlem yeni bir askı vakası açar. Var olan bir vakayı kendi sayfasından sonuçlandırın.</translation>
    </message>
    <message>
        <source>Other files replace some of these lines. Their postings follow, and are not shown here.</source>
        <translation>Bu satırların bir kısmının yerini başka dosyalardaki satırlar alır. Onların kayıtları sonradan yapılır ve burada gösterilmez.</translation>
    </message>
    <message>
        <source>payout %1</source>
        <translation>hakediş %1</translation>
    </message>
    <message numerus="yes">
        <source>%n payouts</source>
        <translation>
            <numerusform>%n hakediş</numerusform>
        </translation>
    </message>
    <message>
        <source>Approve</source>
        <translation>Onayla</translation>
    </message>
    <message>
        <source>Request submitted. Another operator must approve it.</source>
        <translation>Talep onaya gönderildi. Başka bir operatörün onayı gerekiyor.</translation>
    </message>
    <message>
        <source>Confirms Tekil&apos;s suggestion</source>
        <translation>Tekil&apos;in önerisini doğruluyor</translation>
    </message>
    <message>
        <source>%1 owes %2</source>
        <translation>%1 hesabının borcu %2</translation>
    </message>
    <message>
        <source>You approved the request.</source>
        <translation>Talebi onayladınız.</translation>
    </message>
    <message>
        <source>You rejected the request.</source>
        <translation>Talebi reddettiniz.</translation>
    </message>
    <message>
        <source>You sent the request back.</source>
        <translation>Talebi geri gönderdiniz.</translation>
    </message>
    <message>
        <source>You withdrew the request.</source>
        <translation>Talebi geri çektiniz.</translation>
    </message>
    <message>
        <source>account %1 of %2</source>
        <translation>hesap %1 (%2)</translation>
    </message>
    <message>
        <source>Currency conversion</source>
        <translation>Döviz çevrimi</translation>
    </message>
    <message>
        <source>Rounding</source>
        <translation>Yuvarlama</translation>
    </message>
    <message>
        <source>Top-up or loan</source>
        <translation>Bakiye yükleme veya kredi</translation>
    </message>
    <message>
        <source>Bank debit of a withdrawal</source>
        <translation>Para çekmenin banka çıkışı</translation>
    </message>
    <message>
        <source>Another system&apos;s traffic</source>
        <translation>Başka sistemin işlemi</translation>
    </message>
    <message>
        <source>Journal entry</source>
        <translation>Yevmiye fişi</translation>
    </message>
</context>
<context>
    <name>Alarms</name>
    <message>
        <source>acknowledge the alarm “%1”</source>
        <translation>“%1” alarmını görüldü işaretleme</translation>
    </message>
    <message numerus="yes">
        <source>%n critical cases</source>
        <translation>
            <numerusform>%n kritik vaka</numerusform>
        </translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>başlangıç %1</translation>
    </message>
    <message numerus="yes">
        <source>%n findings</source>
        <translation>
            <numerusform>%n bulgu</numerusform>
        </translation>
    </message>
    <message>
        <source>limit %1 h</source>
        <translation>limit %1 sa</translation>
    </message>
    <message numerus="yes">
        <source>%n payments</source>
        <translation>
            <numerusform>%n ödeme</numerusform>
        </translation>
    </message>
    <message>
        <source>acknowledged by %1 at %2</source>
        <translation>%1 gördü (%2)</translation>
    </message>
    <message>
        <source>account %1</source>
        <translation>hesap %1</translation>
    </message>
    <message>
        <source>Run tekild verify and escalate the rows that it lists.</source>
        <translation>tekild verify komutunu çalıştırıp listelenen kayıtları yetkiliye iletin.</translation>
    </message>
    <message>
        <source>Check the network and contact the provider.</source>
        <translation>Ağı kontrol edin ve sağlayıcıyla görüşün.</translation>
    </message>
    <message>
        <source>Check the engine&apos;s log and restart it.</source>
        <translation>Motorun günlüğünü inceleyip yeniden başlatın.</translation>
    </message>
    <message>
        <source>Alarms are not being evaluated</source>
        <translation>Alarmlar değerlendirilmiyor</translation>
    </message>
    <message>
        <source>Start an engine with the metrics role.</source>
        <translation>metrics rolünde bir motor başlatın.</translation>
    </message>
    <message>
        <source>Overdue Unknown refunds: %1</source>
        <translation>Süresi geçen belirsiz iade: %1</translation>
    </message>
    <message>
        <source>Unknown refunds: %1</source>
        <translation>Belirsiz iade: %1</translation>
    </message>
    <message>
        <source>The database was restored or promoted</source>
        <translation>Veritabanı geri yüklendi veya yedek sunucuya geçildi</translation>
    </message>
    <message>
        <source>Refund …%1 was resolved without approval</source>
        <translation>…%1 iadesi onaysız sonuçlandırıldı</translation>
    </message>
    <message>
        <source>Payment …%1 was resolved without approval</source>
        <translation>…%1 ödemesi onaysız sonuçlandırıldı</translation>
    </message>
    <message>
        <source>%1 rejects authentication</source>
        <translation>%1 kimlik doğrulamayı reddediyor</translation>
    </message>
    <message>
        <source>%1 is limiting requests</source>
        <translation>%1 istekleri sınırlıyor</translation>
    </message>
    <message>
        <source>Confirm the outcome with the provider, then resolve it on the Unknown page.</source>
        <translation>Sonucu sağlayıcıdan teyit edin, ardından Belirsiz sayfasında sonuçlandırın.</translation>
    </message>
    <message>
        <source>Review Unknown payments and import the latest settlement files.</source>
        <translation>Belirsiz ödemeleri inceleyin ve son mutabakat dosyalarını içe aktarın.</translation>
    </message>
    <message>
        <source>Review the audit entry with the database owner.</source>
        <translation>Denetim kaydını veritabanı sahibiyle inceleyin.</translation>
    </message>
    <message>
        <source>Check your access with the provider.</source>
        <translation>Erişim yetkinizi sağlayıcıyla kontrol edin.</translation>
    </message>
    <message>
        <source>Sending resumes automatically. If this repeats, request a higher limit.</source>
        <translation>Gönderim kendiliğinden devam eder. Tekrarlanırsa limit artışı isteyin.</translation>
    </message>
    <message>
        <source>Parked webhooks: %1</source>
        <translation>Askıdaki webhook&apos;lar: %1</translation>
    </message>
    <message>
        <source>Parked worker messages: %1</source>
        <translation>İş kuyruğunda askıdaki mesajlar: %1</translation>
    </message>
    <message>
        <source>Parked outbox messages: %1</source>
        <translation>Giden kutusunda askıdaki mesajlar: %1</translation>
    </message>
    <message>
        <source>Outbox overdue by %1</source>
        <comment>a duration</comment>
        <translation>Giden kutusu %1 gecikti</translation>
    </message>
    <message>
        <source>Transaction open for %1</source>
        <comment>a duration</comment>
        <translation>Veritabanı işlemi %1 süredir açık</translation>
    </message>
    <message>
        <source>Check that an engine with the relay role runs and can reach the broker.</source>
        <translation>relay rolünde bir motorun çalıştığını ve mesaj kuyruğuna erişebildiğini kontrol edin.</translation>
    </message>
    <message>
        <source>Webhooks to %1 are failing</source>
        <translation>%1 için webhook gönderimleri başarısız oluyor</translation>
    </message>
    <message>
        <source>Engines use different brokers</source>
        <translation>Motorlar farklı mesaj kuyrukları kullanıyor</translation>
    </message>
    <message>
        <source>RabbitMQ&apos;s subscribers miss messages. Start every relay and worker with the same broker.</source>
        <translation>RabbitMQ aboneleri bazı mesajları alamıyor. Tüm relay ve worker motorlarını aynı mesaj kuyruğuyla başlatın.</translation>
    </message>
    <message>
        <source>snooze the alarm “%1”</source>
        <translation>“%1” alarmını erteleme</translation>
    </message>
    <message>
        <source>The ledger is out of balance</source>
        <translation>Defter dengede değil</translation>
    </message>
    <message>
        <source>Oldest Unknown payment: %1</source>
        <comment>an age</comment>
        <translation>En eski belirsiz ödeme: %1</translation>
    </message>
    <message numerus="yes">
        <source>%n cases to review</source>
        <translation>
            <numerusform>İncelenecek %n vaka</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is not responding</source>
        <comment>a provider</comment>
        <translation>%1 yanıt vermiyor</translation>
    </message>
    <message>
        <source>No heartbeat from the engine on %1</source>
        <comment>a computer</comment>
        <translation>%1 üzerindeki motordan sinyal yok</translation>
    </message>
    <message>
        <source>new payments are queued or rejected</source>
        <translation>yeni ödemeler bekletiliyor veya reddediliyor</translation>
    </message>
    <message>
        <source>snoozed by %1 until %2: %3</source>
        <translation>%1 erteledi (bitiş %2): %3</translation>
    </message>
    <message>
        <source>The holiday calendar ends with %1</source>
        <comment>a year</comment>
        <translation>Tatil takvimi %1 sonunda bitiyor</translation>
    </message>
    <message>
        <source>Payout due dates depend on it. Have the next year&apos;s holidays added to tekil.holiday.</source>
        <translation>Hakediş vadeleri bu takvime bağlıdır. Gelecek yılın tatillerini tekil.holiday tablosuna ekletin.</translation>
    </message>
    <message>
        <source>the provider is disabled</source>
        <translation>sağlayıcı devre dışı</translation>
    </message>
    <message>
        <source>an engine cannot use its credentials</source>
        <translation>bir motor kimlik bilgilerini kullanamıyor</translation>
    </message>
    <message>
        <source>it rejects authentication</source>
        <translation>kimlik doğrulamayı reddediyor</translation>
    </message>
    <message>
        <source>its rate limit is reached</source>
        <translation>hız sınırına ulaşıldı</translation>
    </message>
    <message>
        <source>too many payments are in flight</source>
        <translation>işlenmekte olan çok fazla ödeme var</translation>
    </message>
    <message>
        <source>it is not responding</source>
        <translation>yanıt vermiyor</translation>
    </message>
    <message>
        <source>Enable the provider in Setup, or move its merchants to another one.</source>
        <translation>Sağlayıcıyı Tanımlar sayfasında etkinleştirin veya işyerlerini başka bir sağlayıcıya taşıyın.</translation>
    </message>
    <message>
        <source>Check the engine&apos;s log and its secrets key, or replace the provider&apos;s secret in Setup.</source>
        <translation>Motorun günlüğünü ve şifreleme anahtarını kontrol edin veya sağlayıcının gizli anahtarını Tanımlar sayfasında değiştirin.</translation>
    </message>
    <message>
        <source>Request a higher limit from the provider, then raise its rate in Setup.</source>
        <translation>Sağlayıcıdan daha yüksek bir sınır isteyin, ardından Tanımlar sayfasında hızını artırın.</translation>
    </message>
    <message>
        <source>Check the provider&apos;s latency in Metrics, or add an engine.</source>
        <translation>Metrikler sayfasında sağlayıcının gecikmesini kontrol edin veya bir motor ekleyin.</translation>
    </message>
    <message>
        <source>The clock of engine %1 is %2 fast</source>
        <comment>host:pid, a duration</comment>
        <translation>%1 motorunun saati %2 ileri</translation>
    </message>
    <message>
        <source>The clock of engine %1 is %2 slow</source>
        <comment>host:pid, a duration</comment>
        <translation>%1 motorunun saati %2 geri</translation>
    </message>
    <message>
        <source>Payments through %1 are being refused</source>
        <translation>%1 üzerinden yapılan ödemeler reddediliyor</translation>
    </message>
    <message>
        <source>Webhooks to %1 are disabled after HTTP 410</source>
        <translation>%1 işyerinin webhook&apos;ları HTTP 410 sonrasında devre dışı</translation>
    </message>
    <message>
        <source>Check time synchronization on the engine&apos;s host and on the database&apos;s host.</source>
        <translation>Motorun ve veritabanının sunucularında saat eşitlemesini kontrol edin.</translation>
    </message>
    <message>
        <source>An engine cannot decrypt the secrets of provider %1</source>
        <translation>Bir motor %1 sağlayıcısının gizli anahtarlarını çözemiyor</translation>
    </message>
    <message>
        <source>An engine cannot decrypt the webhook secret of %1</source>
        <translation>Bir motor %1 işyerinin webhook gizli anahtarını çözemiyor</translation>
    </message>
    <message>
        <source>Secrets or card tokens are stored unencrypted</source>
        <translation>Gizli anahtarlar veya kart token&apos;ları şifresiz saklanıyor</translation>
    </message>
    <message>
        <source>An engine cannot decrypt the card tokens of open payments</source>
        <translation>Bir motor açık ödemelerin kart token&apos;larını çözemiyor</translation>
    </message>
    <message>
        <source>Create a secrets key, and start every engine with --secrets-key-file.</source>
        <translation>Bir şifreleme anahtarı oluşturun ve her motoru --secrets-key-file ile başlatın.</translation>
    </message>
    <message>
        <source>Restart the engine with the right secrets key. If that key is lost, set the secrets again in Setup.</source>
        <translation>Motoru doğru şifreleme anahtarıyla yeniden başlatın. Anahtar kaybolduysa gizli anahtarları Tanımlar&apos;da yeniden girin.</translation>
    </message>
    <message>
        <source>the API key lacks a permission</source>
        <translation>API anahtarının bir yetkisi eksik</translation>
    </message>
    <message>
        <source>it rejects every payment as invalid</source>
        <translation>her ödemeyi geçersiz sayıp reddediyor</translation>
    </message>
    <message>
        <source>Read the provider&apos;s error in a Failed payment&apos;s attempts, and check your account&apos;s settings there.</source>
        <translation>Başarısız bir ödemenin denemelerinde sağlayıcının hatasını okuyun ve oradaki hesap ayarlarınızı kontrol edin.</translation>
    </message>
    <message>
        <source>Start an engine with the reconcile role.</source>
        <translation>reconcile rolüyle bir motor başlatın.</translation>
    </message>
    <message>
        <source>Check that the API key is valid and may read settlement data.</source>
        <translation>API anahtarının geçerli olduğunu ve mutabakat verilerini okuyabildiğini kontrol edin.</translation>
    </message>
    <message>
        <source>Read the provider&apos;s last fetch error in Setup. The fetch is retried automatically.</source>
        <translation>Tanımlar sayfasında sağlayıcının son çekim hatasını okuyun. Çekim otomatik olarak yeniden denenir.</translation>
    </message>
    <message>
        <source>Settlement data of %1 cannot be fetched</source>
        <translation>%1 mutabakat verileri çekilemiyor</translation>
    </message>
    <message>
        <source>Rejected rows fetched from %1: %2</source>
        <translation>%1 sağlayıcısından çekilip reddedilen satırlar: %2</translation>
    </message>
    <message>
        <source>They are not in the ledger. Read the reasons in the provider&apos;s latest files.</source>
        <translation>Bu satırlar deftere işlenmedi. Nedenlerini sağlayıcının son dosyalarında okuyun.</translation>
    </message>
    <message>
        <source>Dispute evidence is due soon at %1</source>
        <translation>%1 için itiraz kanıtı süresi dolmak üzere</translation>
    </message>
    <message>
        <source>Submit the evidence at the provider. A dispute without it is lost.</source>
        <translation>Kanıtı sağlayıcıya gönderin. Kanıtsız itiraz kaybedilir.</translation>
    </message>
    <message>
        <source>Ask the merchant to capture or cancel them. Otherwise they are canceled when they expire.</source>
        <translation>İşyerinden kapatmasını veya iptal etmesini isteyin. Aksi halde süreleri dolunca iptal edilirler.</translation>
    </message>
    <message numerus="yes">
        <source>%n authorizations of %1 expire soon</source>
        <comment>a merchant</comment>
        <translation>
            <numerusform>%1 işyerinin %n provizyonunun süresi dolmak üzere</numerusform>
        </translation>
    </message>
    <message>
        <source>Withdrawals stuck in Processing: %1</source>
        <translation>İşleniyor durumunda kalan para çekme: %1</translation>
    </message>
    <message>
        <source>Overdue Unknown withdrawals: %1</source>
        <translation>Süresi geçen belirsiz para çekme: %1</translation>
    </message>
    <message>
        <source>Unknown withdrawals: %1</source>
        <translation>Belirsiz para çekme: %1</translation>
    </message>
    <message>
        <source>Check that engines with the actions and recovery roles run and can reach the provider.</source>
        <translation>actions ve recovery rollü motorların çalıştığını ve sağlayıcıya erişebildiğini kontrol edin.</translation>
    </message>
    <message>
        <source>An engine cannot decrypt the secret of notification channel %1</source>
        <translation>Bir motor, %1 bildirim kanalının gizli bilgisini çözemiyor</translation>
    </message>
    <message>
        <source>Notifications to %1 are failing</source>
        <translation>%1 kanalına bildirimler gönderilemiyor</translation>
    </message>
    <message>
        <source>Read the channel&apos;s last error in Setup, fix the cause and send a test.</source>
        <translation>Tanımlar&apos;da kanalın son hatasını okuyun, nedenini giderin ve deneme iletisi gönderin.</translation>
    </message>
    <message>
        <source>PostgreSQL cannot archive its WAL</source>
        <translation>PostgreSQL WAL dosyalarını arşivleyemiyor</translation>
    </message>
    <message>
        <source>A restore would lose recent payments. Have the database administrator repair archiving.</source>
        <translation>Geri yüklemede son ödemeler kaybolur. Veritabanı yöneticisinden arşivlemeyi düzeltmesini isteyin.</translation>
    </message>
    <message>
        <source>%1 can debit another merchant&apos;s account</source>
        <translation>%1 başka bir işyerinin hesabını borçlandırabiliyor</translation>
    </message>
    <message>
        <source>Revoke the access in Setup, or grant it again to confirm it.</source>
        <translation>Yetkiyi Tanımlar&apos;da kaldırın veya yeniden vererek onaylayın.</translation>
    </message>
    <message>
        <source>Withdrawals and refunds are paused after a restore</source>
        <translation>Geri yükleme sonrası para çekme ve iadeler duraklatıldı</translation>
    </message>
    <message>
        <source>Compare them with the providers&apos; records. An admin can then resume them.</source>
        <translation>Sağlayıcı kayıtlarıyla karşılaştırın. Ardından bir yönetici sürdürebilir.</translation>
    </message>
    <message>
        <source>Engine %1 lacks the audit log&apos;s key</source>
        <translation>%1 motorunda denetim kaydının anahtarı yok</translation>
    </message>
    <message>
        <source>It seals no entries. Restart it with the right key, or see the runbook.</source>
        <translation>Kayıtları mühürlemiyor. Doğru anahtarla yeniden başlatın veya kılavuza bakın.</translation>
    </message>
    <message>
        <source>The audit log has lost sealed entries</source>
        <translation>Denetim kaydında mühürlü kayıtlar eksik</translation>
    </message>
    <message>
        <source>Unless the database was restored, escalate. The engine&apos;s log has the details.</source>
        <translation>Veritabanı geri yüklenmediyse yetkiliye bildirin. Ayrıntılar motorun günlüğünde.</translation>
    </message>
    <message>
        <source>Engine %1 cannot use its audit head file</source>
        <translation>%1 motoru son özet dosyasını kullanamıyor</translation>
    </message>
    <message>
        <source>Read the engine&apos;s log, and give it a writable file.</source>
        <translation>Motorun günlüğünü inceleyin ve yazılabilir bir dosya belirtin.</translation>
    </message>
    <message>
        <source>Engine %1 has few database connections left</source>
        <translation>%1 motoru için az veritabanı bağlantısı kaldı</translation>
    </message>
    <message>
        <source>Raise the limit that the engine&apos;s log names.</source>
        <translation>Motorun günlüğünde belirtilen sınırı yükseltin.</translation>
    </message>
    <message>
        <source>Engine %1 cannot open database connections</source>
        <translation>%1 motoru veritabanı bağlantısı açamıyor</translation>
    </message>
    <message>
        <source>Reads, refunds and webhooks may fail. Read the engine&apos;s log.</source>
        <translation>Sorgular, iadeler ve webhook&apos;lar başarısız olabilir. Motorun günlüğünü inceleyin.</translation>
    </message>
    <message>
        <source>The TLS certificate of engine %1 has expired</source>
        <translation>%1 motorunun TLS sertifikasının süresi doldu</translation>
    </message>
    <message>
        <source>Renew the certificate and reload the engine.</source>
        <translation>Sertifikayı yenileyin ve motora yeniden yükletin.</translation>
    </message>
    <message>
        <source>The TLS certificate of engine %1 expires within a day</source>
        <translation>%1 motorunun TLS sertifikasının süresi bir gün içinde doluyor</translation>
    </message>
    <message>
        <source>The TLS certificate of engine %1 expires within 14 days</source>
        <translation>%1 motorunun TLS sertifikasının süresi 14 gün içinde doluyor</translation>
    </message>
    <message>
        <source>Engine %1 cannot read the free disk space</source>
        <translation>%1 motoru boş disk alanını okuyamıyor</translation>
    </message>
    <message>
        <source>Check its database_disk setting.</source>
        <translation>Motorun database_disk ayarını kontrol edin.</translation>
    </message>
    <message>
        <source>The database&apos;s disk is nearly full</source>
        <translation>Veritabanının diski dolmak üzere</translation>
    </message>
    <message>
        <source>Free or add space. Payments stop when the disk is full.</source>
        <translation>Yer açın veya diski büyütün. Disk dolunca ödemeler durur.</translation>
    </message>
    <message>
        <source>%1 above %2</source>
        <comment>a metric, its threshold</comment>
        <translation>%1: %2 eşiğinin üzerinde</translation>
    </message>
    <message>
        <source>Late payouts from %1: %2</source>
        <translation>%1 için geciken hakediş: %2</translation>
    </message>
    <message>
        <source>Import the bank statement, or contact the provider.</source>
        <translation>Banka ekstresini içe aktarın veya sağlayıcıyla görüşün.</translation>
    </message>
    <message>
        <source>%1 withdrew money that is not settled</source>
        <translation>%1 valörü gelmemiş parayı çekti</translation>
    </message>
    <message>
        <source>Import the provider&apos;s reports, or limit this merchant to settled money in Setup.</source>
        <translation>Sağlayıcının raporlarını içe aktarın veya Tanımlar sayfasında bu işyerini valörü gelmiş parayla sınırlayın.</translation>
    </message>
    <message>
        <source>Settlements of %1 cannot be posted</source>
        <translation>%1 hakedişleri deftere kaydedilemiyor</translation>
    </message>
    <message>
        <source>Void the file if it is wrong. %1</source>
        <comment>a file and its error</comment>
        <translation>Dosya hatalıysa iptal edin. %1</translation>
    </message>
    <message>
        <source>Review the cases in the Inbox.</source>
        <translation>Vakaları İş kutusunda inceleyin.</translation>
    </message>
    <message>
        <source>Fix the cause, then retry or discard them in the Inbox.</source>
        <translation>Nedeni giderin, ardından bunları İş kutusunda yeniden deneyin veya silin.</translation>
    </message>
    <message>
        <source>Read the last error on the merchant&apos;s page in Setup, and contact the merchant.</source>
        <translation>Tanımlar&apos;da işyerinin sayfasındaki son hatayı okuyun ve işyeriyle iletişime geçin.</translation>
    </message>
    <message>
        <source>Its events are kept. Contact the merchant, then resend them or set a new URL in Setup.</source>
        <translation>Olayları saklanır. İşyeriyle iletişime geçin, ardından Tanımlar&apos;da bunları yeniden gönderin veya yeni bir adres girin.</translation>
    </message>
    <message>
        <source>It blocks vacuum. Find it on the Engines tab of Metrics, and have it ended.</source>
        <translation>VACUUM&apos;u engelliyor. İşlemi Metrikler&apos;in Motorlar sekmesinde bulun ve sonlandırılmasını sağlayın.</translation>
    </message>
    <message>
        <source>A database statement of engine %1 timed out</source>
        <translation>%1 motorunun bir veritabanı sorgusu zaman aşımına uğradı</translation>
    </message>
    <message>
        <source>Its request or task failed. Read the engine&apos;s log, and check the database&apos;s load.</source>
        <translation>İlgili istek ya da görev başarısız oldu. Motorun günlüğünü okuyun ve veritabanının yükünü denetleyin.</translation>
    </message>
</context>
<context>
    <name>AuditDialogs</name>
    <message>
        <source>No problems found.</source>
        <translation>Sorun bulunmadı.</translation>
    </message>
    <message>
        <source>Run tekild verify for the full list.</source>
        <translation>Tam liste için tekild verify komutunu çalıştırın.</translation>
    </message>
    <message>
        <source>Problems found: %1</source>
        <translation>%1 sorun bulundu.</translation>
    </message>
    <message>
        <source>Entries checked: %1. Seals: %2, of which unsigned: %3. Entries not sealed yet: %4.</source>
        <translation>Kontrol edilen kayıt: %1. Mühür: %2, imzasız mühür: %3. Henüz mühürlenmeyen kayıt: %4.</translation>
    </message>
    <message>
        <source>The log is not signed, so the database owner could rewrite it. Give the engines an audit key.</source>
        <translation>Kayıtlar imzasız olduğu için veritabanı sahibi bunları yeniden yazabilir. Motorlara bir denetim anahtarı tanımlayın.</translation>
    </message>
    <message>
        <source>The signatures match your key file (key %1).</source>
        <translation>İmzalar anahtar dosyanızla doğrulandı (anahtar %1).</translation>
    </message>
    <message>
        <source>The signatures match key %1, which is stored in the database. To rule out a replaced key, check again with your own key file.</source>
        <translation>İmzalar veritabanındaki %1 anahtarıyla doğrulandı. Anahtarın değiştirilmediğinden emin olmak için kendi anahtar dosyanızla yeniden kontrol edin.</translation>
    </message>
    <message>
        <source>The log ends at entry %1. To detect entries removed from its end, compare this with the engine&apos;s log or an earlier export. Its hash:</source>
        <translation>Son kayıt numarası %1. Sondan kayıt silinmediğinden emin olmak için motor günlüğüyle veya önceki bir dışa aktarımla karşılaştırın. Özet değeri:</translation>
    </message>
    <message>
        <source>Verify the ledger</source>
        <translation>Defteri doğrula</translation>
    </message>
    <message>
        <source>Recalculates all balances and checks them against the stored records.</source>
        <translation>Tüm bakiyeleri yeniden hesaplar ve kayıtlı değerlerle karşılaştırır.</translation>
    </message>
    <message>
        <source>Checks passed: %1</source>
        <translation>Başarılı kontrol sayısı: %1</translation>
    </message>
    <message>
        <source>Signed export</source>
        <translation>İmzalı dışa aktarım</translation>
    </message>
    <message>
        <source>Contains every sealed entry of the filter&apos;s period. Other filters do not apply.</source>
        <translation>Filtredeki dönemin tüm mühürlü kayıtlarını içerir. Diğer filtreler uygulanmaz.</translation>
    </message>
    <message>
        <source>Signed with key %1. Verify it with tekild audit check.</source>
        <translation>%1 anahtarıyla imzalı. tekild audit check komutuyla doğrulayabilirsiniz.</translation>
    </message>
    <message>
        <source>The file is not signed, because the engines have no audit key.</source>
        <translation>Motorlarda denetim anahtarı tanımlı olmadığı için dosya imzasız.</translation>
    </message>
    <message>
        <source>Exported entries %1 to %2.</source>
        <translation>%1–%2 numaralı kayıtlar dışa aktarıldı.</translation>
    </message>
</context>
<context>
    <name>AuditList</name>
    <message>
        <source>Requests and approvals</source>
        <translation>Talepler ve onaylar</translation>
    </message>
    <message>
        <source>Manual outcomes</source>
        <translation>Elle girilen sonuçlar</translation>
    </message>
    <message>
        <source>Setup changes</source>
        <translation>Kurulum değişiklikleri</translation>
    </message>
    <message>
        <source>Exports</source>
        <translation>Dışa aktarımlar</translation>
    </message>
    <message>
        <source>Sign-ins</source>
        <translation>Oturum açmalar</translation>
    </message>
    <message>
        <source>Alarms</source>
        <translation>Alarmlar</translation>
    </message>
    <message>
        <source>Day close</source>
        <translation>Gün sonu</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>Bugün</translation>
    </message>
    <message>
        <source>%1, last 30 days</source>
        <translation>%1, son 30 gün</translation>
    </message>
    <message>
        <source>Operator</source>
        <translation>Operatör</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>İşlem</translation>
    </message>
    <message>
        <source>Object</source>
        <translation>Nesne</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Başlangıç</translation>
    </message>
    <message>
        <source>To</source>
        <translation>Bitiş</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>Reddedildi</translation>
    </message>
    <message>
        <source>Recorded</source>
        <translation>Kaydedildi</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zaman</translation>
    </message>
    <message>
        <source>Entry</source>
        <translation>Kayıt no</translation>
    </message>
    <message>
        <source>Person</source>
        <translation>Kişi</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>Olay</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>Sonuç</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Ayrıntılar</translation>
    </message>
</context>
<context>
    <name>AuditSentence</name>
    <message>
        <source>%1 added funds to %2</source>
        <translation>%1 bakiye ekledi: %2</translation>
    </message>
    <message>
        <source>%1 transferred funds to %2</source>
        <translation>%1 bakiye aktardı: %2</translation>
    </message>
    <message>
        <source>%1 changed the posting mode of %2</source>
        <translation>%1 kayıt modunu değiştirdi: %2</translation>
    </message>
    <message>
        <source>%1 acknowledged the alarm %2</source>
        <translation>%1 alarmı gördü: %2</translation>
    </message>
    <message>
        <source>%1 snoozed the alarm %2</source>
        <translation>%1 alarmı erteledi: %2</translation>
    </message>
    <message>
        <source>%1 exported %2</source>
        <translation>%1 dışa aktardı: %2</translation>
    </message>
    <message>
        <source>%1 took on %2</source>
        <translation>%1 üzerine aldı: %2</translation>
    </message>
    <message>
        <source>%1 reassigned %2</source>
        <translation>%1 başkasına atadı: %2</translation>
    </message>
    <message>
        <source>%1 added a note to %2</source>
        <translation>%1 not ekledi: %2</translation>
    </message>
    <message>
        <source>%1 requested a status inquiry for %2</source>
        <translation>%1 durum sorgusu istedi: %2</translation>
    </message>
    <message>
        <source>%1 acted on selected payments</source>
        <translation>%1 seçili ödemelerde işlem yaptı</translation>
    </message>
    <message>
        <source>%1 acted on selected messages</source>
        <translation>%1 seçili mesajlarda işlem yaptı</translation>
    </message>
    <message>
        <source>%1 rejected a suggested match</source>
        <translation>%1 bir eşleştirme önerisini reddetti</translation>
    </message>
    <message>
        <source>%1 attached %2 as evidence</source>
        <translation>%1 kanıt ekledi: %2</translation>
    </message>
    <message>
        <source>%1 started reading a settlement file</source>
        <translation>%1 bir mutabakat dosyasının okunmasını başlattı</translation>
    </message>
    <message>
        <source>%1 cancelled reading a settlement file</source>
        <translation>%1 bir mutabakat dosyasının okunmasını iptal etti</translation>
    </message>
    <message>
        <source>%1 changed the refund permission of %2</source>
        <translation>%1 iade iznini değiştirdi: %2</translation>
    </message>
    <message>
        <source>%1 set the webhook of %2</source>
        <translation>%1 webhook ayarladı: %2</translation>
    </message>
    <message>
        <source>%1 removed the webhook of %2</source>
        <translation>%1 webhook kaldırdı: %2</translation>
    </message>
    <message>
        <source>%1 retried %2</source>
        <translation>%1 yeniden denedi: %2</translation>
    </message>
    <message>
        <source>%1 discarded %2</source>
        <translation>%1 sildi: %2</translation>
    </message>
    <message>
        <source>%1 changed their password</source>
        <translation>%1 parolasını değiştirdi</translation>
    </message>
    <message>
        <source>%1 resolved %2 without approval</source>
        <translation>%1 onay almadan sonuçlandırdı: %2</translation>
    </message>
    <message>
        <source>%1 saved the settlement profile %2</source>
        <translation>%1 mutabakat profilini kaydetti: %2</translation>
    </message>
    <message>
        <source>%1 rotated the event secret of %2</source>
        <translation>%1 olay gizli anahtarını yeniledi: %2</translation>
    </message>
    <message>
        <source>%1 changed the settlement settings of %2</source>
        <translation>%1 mutabakat ayarlarını değiştirdi: %2</translation>
    </message>
    <message>
        <source>%1 detected a database restore</source>
        <translation>%1 veritabanının geri yüklendiğini saptadı</translation>
    </message>
    <message>
        <source>%1 reported a database restore</source>
        <translation>%1 veritabanının geri yüklendiğini bildirdi</translation>
    </message>
    <message>
        <source>%1 signed in</source>
        <translation>%1 oturum açtı</translation>
    </message>
    <message>
        <source>%1 changed the setup of %2</source>
        <translation>%1 kurulumu değiştirdi: %2</translation>
    </message>
    <message>
        <source>%1 changed the storage settings</source>
        <translation>%1 depolama ayarlarını değiştirdi</translation>
    </message>
    <message>
        <source>%1 started uploading %2</source>
        <translation>%1 yüklemeye başladı: %2</translation>
    </message>
    <message>
        <source>%1 finished an upload</source>
        <translation>%1 bir yüklemeyi tamamladı</translation>
    </message>
    <message>
        <source>%1 discarded an upload</source>
        <translation>%1 bir yüklemeyi sildi</translation>
    </message>
    <message>
        <source>%1 restored the workspace</source>
        <translation>%1 çalışma alanını geri yükledi</translation>
    </message>
    <message>
        <source>%1 upgraded the workspace</source>
        <translation>%1 çalışma alanını yükseltti</translation>
    </message>
    <message>
        <source>invoice %1</source>
        <translation>fatura %1</translation>
    </message>
    <message>
        <source>An engine</source>
        <translation>Bir motor</translation>
    </message>
    <message>
        <source>Refused attempt: %1</source>
        <translation>Reddedilen deneme: %1</translation>
    </message>
    <message>
        <source>%1 marked %2 as failed, based on the provider&apos;s stored responses</source>
        <translation>%1, sağlayıcının saklanan yanıtlarına dayanarak başarısız olarak işaretledi: %2</translation>
    </message>
    <message>
        <source>%1 rotated the secrets key</source>
        <translation>%1 şifreleme anahtarını yeniledi</translation>
    </message>
    <message>
        <source>%1 carried checklist items of %2</source>
        <translation>%1, %2 gününün kalemlerini devretti</translation>
    </message>
    <message>
        <source>%1 closed the day %2</source>
        <translation>%1, %2 gününü kapattı</translation>
    </message>
    <message>
        <source>%1 set the ledger&apos;s time zone to %2</source>
        <translation>%1, defterin saat dilimini %2 yaptı</translation>
    </message>
    <message>
        <source>%1 countersigned the audit log</source>
        <translation>%1 denetim kaydını ek imzayla onayladı</translation>
    </message>
    <message>
        <source>%1 resumed withdrawals and refunds</source>
        <translation>%1 para çekme ve iadeleri sürdürdü</translation>
    </message>
    <message>
        <source>%1 confirmed that a failover lost nothing</source>
        <translation>%1 yedek sunucuya geçişte kayıp olmadığını doğruladı</translation>
    </message>
    <message>
        <source>%1 started the certification of %2</source>
        <translation>%1, %2 için sertifikasyonu başlattı</translation>
    </message>
    <message>
        <source>%1 finished the certification of %2</source>
        <translation>%1, %2 için sertifikasyonu tamamladı</translation>
    </message>
    <message>
        <source>%1 sent %2 to operations</source>
        <translation>%1, %2 kaydını operasyona iletti</translation>
    </message>
    <message>
        <source>%1 dismissed %2</source>
        <translation>%1, %2 kaydını kapattı</translation>
    </message>
    <message>
        <source>%1 made a request: %2</source>
        <translation>%1 bir talep oluşturdu: %2</translation>
    </message>
    <message>
        <source>%1 approved a request: %2</source>
        <translation>%1 bir talebi onayladı: %2</translation>
    </message>
    <message>
        <source>%1 rejected a request: %2</source>
        <translation>%1 bir talebi reddetti: %2</translation>
    </message>
    <message>
        <source>%1 sent back a request: %2</source>
        <translation>%1 bir talebi geri gönderdi: %2</translation>
    </message>
    <message>
        <source>%1 decided on a request: %2</source>
        <translation>%1 bir talep hakkında karar verdi: %2</translation>
    </message>
    <message>
        <source>%1 withdrew a request: %2</source>
        <translation>%1 bir talebi geri çekti: %2</translation>
    </message>
    <message>
        <source>%1 started to execute a request: %2</source>
        <translation>%1 bir talebi uygulamaya başladı: %2</translation>
    </message>
    <message>
        <source>%1 executed a request: %2</source>
        <translation>%1 bir talebi uyguladı: %2</translation>
    </message>
    <message>
        <source>%1 could not execute a request: %2</source>
        <translation>%1 bir talebi uygulayamadı: %2</translation>
    </message>
    <message>
        <source>%1 skipped an outdated request: %2</source>
        <translation>%1 güncelliğini yitirmiş bir talebi atladı: %2</translation>
    </message>
    <message>
        <source>%1 got no outcome for a request: %2</source>
        <translation>%1 bir talebin sonucunu alamadı: %2</translation>
    </message>
    <message>
        <source>%1 confirmed the layout of the file %2</source>
        <translation>%1 dosya düzenini teyit etti: %2</translation>
    </message>
</context>
<context>
    <name>BrowseButton</name>
    <message>
        <source>Browse…</source>
        <translation>Gözat…</translation>
    </message>
</context>
<context>
    <name>BulkItems</name>
    <message>
        <source>Resolved</source>
        <translation>Sonuçlandı</translation>
    </message>
    <message>
        <source>Contradicted</source>
        <translation>Çelişkili</translation>
    </message>
    <message>
        <source>Included</source>
        <translation>Dahil</translation>
    </message>
    <message>
        <source>Skipped</source>
        <translation>Atlandı</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>Değişti</translation>
    </message>
    <message>
        <source>Left out</source>
        <translation>Kapsam dışı</translation>
    </message>
    <message>
        <source>Not Unknown.</source>
        <translation>Belirsiz değil.</translation>
    </message>
    <message>
        <source>Matches several payments. Use the payment ID.</source>
        <translation>Birden çok ödemeyle eşleşiyor. Ödeme kimliğini kullanın.</translation>
    </message>
    <message>
        <source>Another request is open.</source>
        <translation>Açık başka bir talep var.</translation>
    </message>
    <message>
        <source>The database was restored.</source>
        <translation>Veritabanı geri yüklendi.</translation>
    </message>
    <message>
        <source>It is now %1.</source>
        <comment>a status</comment>
        <translation>Güncel durumu: %1.</translation>
    </message>
    <message>
        <source>The payment or its evidence has changed.</source>
        <translation>Ödeme veya kanıtı değişti.</translation>
    </message>
    <message>
        <source>Only a hold was requested.</source>
        <translation>Yalnızca provizyon istenmişti.</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Ayrıntılar</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message numerus="yes">
        <source>%n payments</source>
        <translation>
            <numerusform>%n ödeme</numerusform>
        </translation>
    </message>
    <message>
        <source>The amounts differ. Resolve it by itself.</source>
        <translation>Tutarlar farklı. Ayrıca sonuçlandırın.</translation>
    </message>
    <message>
        <source>Matches no Unknown operation.</source>
        <translation>Belirsiz bir işlemle eşleşmiyor.</translation>
    </message>
    <message>
        <source>No outcome follows from this answer. Resolve it by itself.</source>
        <translation>Bu yanıttan bir sonuç çıkmıyor. Tek başına sonuçlandırın.</translation>
    </message>
    <message>
        <source>This answer does not say that the customer paid.</source>
        <translation>Bu yanıt müşterinin ödediğini göstermiyor.</translation>
    </message>
    <message>
        <source>The evidence contradicts this.</source>
        <translation>Kanıtlar bununla çelişiyor.</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>Kimlik</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n operations</source>
        <translation>
            <numerusform>%1/%n işlem</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n payments</source>
        <translation>
            <numerusform>%1/%n ödeme</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n operations</source>
        <translation>
            <numerusform>%n işlem</numerusform>
        </translation>
    </message>
    <message>
        <source>You left it out.</source>
        <translation>Siz hariç tuttunuz.</translation>
    </message>
</context>
<context>
    <name>CandidateColumns</name>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zaman</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>Referans</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Dosya</translation>
    </message>
    <message>
        <source>Date</source>
        <translation>Tarih</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
</context>
<context>
    <name>CaseList</name>
    <message>
        <source>Type</source>
        <translation>Tür</translation>
    </message>
    <message>
        <source>Severity</source>
        <translation>Önem</translation>
    </message>
    <message>
        <source>Critical</source>
        <translation>Kritik</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Uyarı</translation>
    </message>
    <message>
        <source>Critical cases</source>
        <translation>Kritik vakalar</translation>
    </message>
    <message>
        <source>Duplicate charges</source>
        <translation>Mükerrer tahsilatlar</translation>
    </message>
    <message>
        <source>Missing payouts</source>
        <translation>Gelmeyen hakedişler</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>Süre</translation>
    </message>
    <message>
        <source>At risk</source>
        <translation>Risk tutarı</translation>
    </message>
    <message>
        <source>Case type</source>
        <translation>Vaka türü</translation>
    </message>
    <message>
        <source>Due</source>
        <translation>Son gün</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Assignee</source>
        <translation>Sorumlu</translation>
    </message>
    <message>
        <source>Payment</source>
        <translation>Ödeme</translation>
    </message>
</context>
<context>
    <name>CaseWords</name>
    <message>
        <source>Commits lost</source>
        <translation>Veri kaybı</translation>
    </message>
    <message>
        <source>Missing at the provider</source>
        <translation>Sağlayıcıda yok</translation>
    </message>
    <message>
        <source>Chargeback</source>
        <translation>Ters ibraz</translation>
    </message>
    <message>
        <source>resolved</source>
        <translation>sonuçlandı</translation>
    </message>
    <message>
        <source>case %1</source>
        <translation>vaka %1</translation>
    </message>
    <message>
        <source>case %1, invoice %2</source>
        <translation>vaka %1, fatura %2</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>charged</source>
        <translation>tahsil edildi</translation>
    </message>
    <message>
        <source>declined</source>
        <translation>reddedildi</translation>
    </message>
    <message>
        <source>%1, line %2</source>
        <comment>a file&apos;s name</comment>
        <translation>%1, satır %2</translation>
    </message>
    <message>
        <source>Refund missing at the provider</source>
        <translation>İade sağlayıcıda yok</translation>
    </message>
    <message>
        <source>Compare the contract with the file, and claim the difference.</source>
        <translation>Dosyayı sözleşmeyle karşılaştırıp farkı talep edin.</translation>
    </message>
    <message>
        <source>Check with the provider whether it was processed, and how often.</source>
        <translation>İşlemin yapılıp yapılmadığını ve kaç kez yapıldığını sağlayıcıdan teyit edin.</translation>
    </message>
    <message>
        <source>Request in doubt</source>
        <translation>Şüpheli istek</translation>
    </message>
    <message>
        <source>A request may have been charged before a restore, and cannot be accepted now.</source>
        <translation>Bir istek geri yüklemeden önce tahsil edilmiş olabilir ve şu anda kabul edilemiyor.</translation>
    </message>
    <message>
        <source>If the provider has the charge, refund it there. Closing the case lets the merchant retry.</source>
        <translation>Tahsilat sağlayıcıda görünüyorsa oradan iade edin. Vaka kapanınca işyeri yeniden deneyebilir.</translation>
    </message>
    <message>
        <source>Pending, then not found</source>
        <translation>Beklemedeydi, bulunamadı</translation>
    </message>
    <message>
        <source>The provider reported it as pending and now cannot find it.</source>
        <translation>Sağlayıcı işlemi beklemede olarak bildirmişti, şimdi bulamıyor.</translation>
    </message>
    <message>
        <source>Get the outcome from the provider, then resolve it. Until then it stays Unknown.</source>
        <translation>Sonucu sağlayıcıdan öğrenip işlemi sonuçlandırın. O zamana kadar belirsiz kalır.</translation>
    </message>
    <message>
        <source>Chargeback reversed</source>
        <translation>Ters ibraz iptali</translation>
    </message>
    <message>
        <source>A chargeback that was posted has been reversed.</source>
        <translation>Muhasebeleştirilmiş bir ters ibraz iptal edildi.</translation>
    </message>
    <message>
        <source>Sent after deadline</source>
        <translation>Süresinden sonra gönderim</translation>
    </message>
    <message>
        <source>Charge amount mismatch</source>
        <translation>Tahsilat tutarı farklı</translation>
    </message>
    <message>
        <source>The provider charged a different amount than requested.</source>
        <translation>Sağlayıcı istenenden farklı bir tutar tahsil etti.</translation>
    </message>
    <message>
        <source>If the payment is Unknown, resolve it with the charged amount. If it is Completed, post the difference.</source>
        <translation>Ödeme belirsizse tahsil edilen tutarla sonuçlandırın. Tamamlandıysa farkı muhasebeleştirin.</translation>
    </message>
    <message>
        <source>Charged after failure</source>
        <translation>Başarısız ödemede tahsilat</translation>
    </message>
    <message>
        <source>Declined after completion</source>
        <translation>Tamamlanan ödemede ret</translation>
    </message>
    <message>
        <source>Posting failed</source>
        <translation>Muhasebeleşmedi</translation>
    </message>
    <message>
        <source>The provider responded, but the ledger rejected the entries.</source>
        <translation>Sağlayıcı yanıt verdi ancak işlem muhasebeleştirilemedi.</translation>
    </message>
    <message>
        <source>Check the payment&apos;s accounts, then resolve it.</source>
        <translation>Ödemenin hesaplarını kontrol edip ödemeyi sonuçlandırın.</translation>
    </message>
    <message>
        <source>Duplicate charge</source>
        <translation>Mükerrer tahsilat</translation>
    </message>
    <message>
        <source>The database lost committed transactions.</source>
        <translation>Veritabanında kesinleşmiş işlemler kayboldu.</translation>
    </message>
    <message>
        <source>Import the provider&apos;s settlement files for that period to find the missing payments.</source>
        <translation>Eksik ödemeleri bulmak için o dönemin mutabakat dosyalarını içe aktarın.</translation>
    </message>
    <message>
        <source>Refund amount mismatch</source>
        <translation>İade tutarı farklı</translation>
    </message>
    <message>
        <source>The provider refunded a different amount than requested.</source>
        <translation>Sağlayıcı istenenden farklı bir tutar iade etti.</translation>
    </message>
    <message>
        <source>Resolve the refund if it is Unknown, then post the difference.</source>
        <translation>İade belirsizse önce sonuçlandırın, ardından farkı muhasebeleştirin.</translation>
    </message>
    <message>
        <source>Refund outcome mismatch</source>
        <translation>İade sonucu farklı</translation>
    </message>
    <message>
        <source>The provider&apos;s refund outcome contradicts the ledger.</source>
        <translation>Sağlayıcının bildirdiği iade sonucu defterle çelişiyor.</translation>
    </message>
    <message>
        <source>Confirm with the provider, then post the difference.</source>
        <translation>Sağlayıcıdan teyit alın, ardından farkı muhasebeleştirin.</translation>
    </message>
    <message>
        <source>Unmatched charge</source>
        <translation>Eşleşmeyen tahsilat</translation>
    </message>
    <message>
        <source>The provider reports a charge with no matching payment.</source>
        <translation>Sağlayıcı, hiçbir ödemeyle eşleşmeyen bir tahsilat bildiriyor.</translation>
    </message>
    <message>
        <source>Match the charge to its payment, or ask the provider to refund it.</source>
        <translation>Tahsilatı ilgili ödemeyle eşleştirin veya sağlayıcıdan iadesini isteyin.</translation>
    </message>
    <message>
        <source>Unrequested refund</source>
        <translation>Talep dışı iade</translation>
    </message>
    <message>
        <source>The provider reports a refund that Tekil did not request.</source>
        <translation>Sağlayıcı, Tekil&apos;in talep etmediği bir iade bildiriyor.</translation>
    </message>
    <message>
        <source>Resolve the payment&apos;s other cases and Unknown refunds, then post the difference. If the refund failed or is already posted, close the case.</source>
        <translation>Ödemenin diğer vakalarını ve belirsiz iadelerini sonuçlandırın, ardından farkı muhasebeleştirin. İade başarısız olduysa veya zaten kayıtlıysa vakayı kapatın.</translation>
    </message>
    <message>
        <source>This completed payment has no charge in the provider&apos;s settlement files.</source>
        <translation>Tamamlanan bu ödemenin tahsilatı mutabakat dosyalarında yok.</translation>
    </message>
    <message>
        <source>Ask the provider to trace the charge.</source>
        <translation>Sağlayıcıdan tahsilatı araştırmasını isteyin.</translation>
    </message>
    <message>
        <source>The customer&apos;s bank issued a chargeback.</source>
        <translation>Müşterinin bankası ters ibraz yaptı.</translation>
    </message>
    <message>
        <source>Get evidence of the sale from the merchant before the dispute deadline.</source>
        <translation>İtiraz süresi dolmadan işyerinden satış belgelerini isteyin.</translation>
    </message>
    <message>
        <source>Line changed</source>
        <translation>Satır değişti</translation>
    </message>
    <message>
        <source>A file changes a line that was already imported. Nothing was overwritten.</source>
        <translation>Bir dosya, daha önce aktarılan bir satırı farklı içerikle bildiriyor. Önceki kayıt korundu.</translation>
    </message>
    <message>
        <source>Ask the provider which version is correct.</source>
        <translation>Hangisinin doğru olduğunu sağlayıcıdan teyit edin.</translation>
    </message>
    <message>
        <source>Payout underpaid</source>
        <translation>Eksik hakediş</translation>
    </message>
    <message>
        <source>The bank deposit is less than the payout that the provider reported.</source>
        <translation>Hesaba giren tutar, sağlayıcının bildirdiği hakedişten az.</translation>
    </message>
    <message>
        <source>Ask the provider for the rest. Match it if it arrived without a reference, or write it off.</source>
        <translation>Kalan tutarı sağlayıcıdan isteyin. Referanssız geldiyse eşleştirin; tahsil edilemiyorsa zarar yazın.</translation>
    </message>
    <message>
        <source>Payout overpaid</source>
        <translation>Fazla hakediş</translation>
    </message>
    <message>
        <source>The bank deposit is more than the payout that the provider reported.</source>
        <translation>Hesaba giren tutar, sağlayıcının bildirdiği hakedişten fazla.</translation>
    </message>
    <message>
        <source>Ask the provider to explain the excess.</source>
        <translation>Fazla tutarın nedenini sağlayıcıya sorun.</translation>
    </message>
    <message>
        <source>Payout not received</source>
        <translation>Hakediş gelmedi</translation>
    </message>
    <message>
        <source>The provider&apos;s payout has not reached the bank account.</source>
        <translation>Sağlayıcının bildirdiği hakediş banka hesabına geçmedi.</translation>
    </message>
    <message>
        <source>Match this payout to a bank deposit. If there is none, contact the provider.</source>
        <translation>Hakedişi hesaba giren bir tutarla eşleştirin. Uygun giriş yoksa sağlayıcıyla görüşün.</translation>
    </message>
    <message>
        <source>Charged after write-off</source>
        <translation>Zarar kaydı sonrası tahsilat</translation>
    </message>
    <message>
        <source>The provider&apos;s files list a charge that was written off.</source>
        <translation>Zarar yazılan bir tahsilat mutabakat dosyasında yer alıyor.</translation>
    </message>
    <message>
        <source>Reverse the write-off.</source>
        <translation>Zarar kaydını iptal edin.</translation>
    </message>
    <message>
        <source>A posted refund is missing from the provider&apos;s complete settlement files.</source>
        <translation>Muhasebeleştirilen bir iade, sağlayıcının eksiksiz mutabakat dosyalarında yok.</translation>
    </message>
    <message>
        <source>Ask the provider whether the customer received the refund.</source>
        <translation>İadenin müşteriye ulaştığını sağlayıcıdan teyit edin.</translation>
    </message>
    <message>
        <source>Fee mismatch</source>
        <translation>Komisyon farkı</translation>
    </message>
    <message>
        <source>The provider&apos;s fees differ from the agreed rates.</source>
        <translation>Sağlayıcının kestiği komisyon anlaşmadaki oranlardan farklı.</translation>
    </message>
    <message>
        <source>Post the difference to return the money.</source>
        <translation>Tutarı geri aktarmak için farkı muhasebeleştirin.</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>not in the files</source>
        <translation>dosyalarda yok</translation>
    </message>
    <message>
        <source>unmatched</source>
        <translation>eşleştirmesi kaldırıldı</translation>
    </message>
    <message>
        <source>Provider ref.</source>
        <translation>Sağlayıcı ref.</translation>
    </message>
    <message>
        <source>Merchant ref.</source>
        <translation>İşyeri ref.</translation>
    </message>
    <message>
        <source>Chargeback not covered</source>
        <translation>Ters ibraz karşılanamadı</translation>
    </message>
    <message>
        <source>The credited account had too little for a chargeback. The rest was debited to suspense.</source>
        <translation>Alacaklandırılan hesabın bakiyesi ters ibraza yetmedi. Kalan tutar askı hesabına borç yazıldı.</translation>
    </message>
    <message>
        <source>Refund due</source>
        <translation>İade bekliyor</translation>
    </message>
    <message>
        <source>%1: requested by %2, approved by %3 on %4.</source>
        <translation>%1: talep eden %2, onaylayan %3, %4.</translation>
    </message>
    <message>
        <source>The provider charged a payment that failed in Tekil.</source>
        <translation>Sağlayıcı, Tekil&apos;de başarısız olan bir ödemeyi tahsil etti.</translation>
    </message>
    <message>
        <source>The customer is owed a refund. If the provider has already made it, mark the charge as refunded. The merchant can submit a new payment.</source>
        <translation>Müşteriye iade yapılmalı. Sağlayıcı zaten iade ettiyse iade edildi olarak işaretleyin. İşyeri yeni bir ödeme gönderebilir.</translation>
    </message>
    <message>
        <source>The provider reports a second charge for this payment.</source>
        <translation>Sağlayıcı bu ödeme için ikinci bir tahsilat bildiriyor.</translation>
    </message>
    <message>
        <source>The customer is owed the second charge. If the provider has already refunded it, mark it as refunded. The payment does not change.</source>
        <translation>İkinci tahsilat müşteriye iade edilmeli. Sağlayıcı zaten iade ettiyse iade edildi olarak işaretleyin. Ödeme değişmez.</translation>
    </message>
    <message>
        <source>Listed, but not confirmed</source>
        <translation>Dosyada var, teyit edilmedi</translation>
    </message>
    <message>
        <source>A file lists this Unknown operation, but a column that was not read may mark it as declined.</source>
        <translation>Sonucu belirsiz bu işlem bir dosyada yer alıyor; ancak okunmayan bir sütun reddedildiğini gösteriyor olabilir.</translation>
    </message>
    <message>
        <source>Check the row, then resolve the operation. For later files, map or ignore the column.</source>
        <translation>Satırı kontrol edip işlemi sonuçlandırın. Sonraki dosyalar için sütunu eşleyin veya yok sayın.</translation>
    </message>
    <message>
        <source>see column %1</source>
        <translation>%1 sütununa bakın</translation>
    </message>
    <message>
        <source>account %1</source>
        <translation>hesap %1</translation>
    </message>
    <message>
        <source>file voided</source>
        <translation>dosya iptal edildi</translation>
    </message>
    <message>
        <source>A suspense case has replaced this one.</source>
        <translation>Bunun yerini bir askı vakası aldı.</translation>
    </message>
    <message>
        <source>Money in suspense</source>
        <translation>Askıda tutar</translation>
    </message>
    <message>
        <source>This amount was posted to suspense and has no owner yet.</source>
        <translation>Bu tutar askı hesabına yazıldı; sahibi henüz belli değil.</translation>
    </message>
    <message>
        <source>Find whose it is, and move it to that account or to losses. A negative amount is debited to them.</source>
        <translation>Sahibini bulun; tutarı o hesaba veya zararlara aktarın. Eksi tutar bunlara borç yazılır.</translation>
    </message>
    <message>
        <source>Debt</source>
        <translation>Borç</translation>
    </message>
    <message>
        <source>An account could not cover what the provider took back, and owes this amount.</source>
        <translation>Bir hesap, sağlayıcının geri aldığı tutarı karşılayamadı ve bu kadar borçlu.</translation>
    </message>
    <message>
        <source>Its next credits pay the debt and resolve this case. Write it off if none will come.</source>
        <translation>Sonraki alacakları borcu öder ve bu vakayı çözer. Alacak gelmeyecekse zarar yazın.</translation>
    </message>
    <message>
        <source>Unexpected dispute</source>
        <translation>Beklenmeyen itiraz</translation>
    </message>
    <message>
        <source>An event reports a dispute that names no payment here, or has an unreadable amount.</source>
        <translation>Bir olay, buradaki hiçbir ödemeye ait olmayan veya tutarı okunamayan bir itiraz bildiriyor.</translation>
    </message>
    <message>
        <source>Look it up at the provider. If it concerns a payment here, record the dispute on that payment. Then close the case.</source>
        <translation>Sağlayıcıda araştırın. Buradaki bir ödemeye aitse itirazı o ödemeye kaydedin. Ardından vakayı kapatın.</translation>
    </message>
    <message>
        <source>Dispute lost after a win</source>
        <translation>Kazanılan itiraz kaybedildi</translation>
    </message>
    <message>
        <source>Failed by a voided file</source>
        <translation>İptal edilen dosyayla başarısız</translation>
    </message>
    <message>
        <source>This payment or its refund was failed on the evidence of a file that is now voided.</source>
        <translation>Bu ödeme veya iadesi, artık iptal edilmiş bir dosyaya dayanılarak başarısız sayıldı.</translation>
    </message>
    <message>
        <source>Import the corrected file, which opens a case if the money moved after all. Then close this case.</source>
        <translation>Doğru dosyayı içe aktarın; para yine de hareket ettiyse bir vaka açılır. Ardından bu vakayı kapatın.</translation>
    </message>
    <message>
        <source>no authorization code</source>
        <translation>provizyon kodu yok</translation>
    </message>
    <message>
        <source>see the title of the file</source>
        <translation>dosyanın başlığına bakın</translation>
    </message>
    <message>
        <source>Refund in doubt</source>
        <translation>Şüpheli iade</translation>
    </message>
    <message>
        <source>A refund may have been made before a restore, and cannot be accepted now.</source>
        <translation>Bir iade geri yüklemeden önce yapılmış olabilir ve şu anda kabul edilemiyor.</translation>
    </message>
    <message>
        <source>Do not repeat it. If the provider has the refund, import its settlement file and post the refund first. Closing the case lets the merchant retry.</source>
        <translation>İadeyi tekrarlamayın. İade sağlayıcıda görünüyorsa önce mutabakat dosyasını içe aktarın ve iadeyi kaydedin. Vaka kapanınca işyeri yeniden deneyebilir.</translation>
    </message>
    <message>
        <source>Capture amount mismatch</source>
        <translation>Kapama tutarı farklı</translation>
    </message>
    <message>
        <source>The provider captured a different amount than requested.</source>
        <translation>Sağlayıcı, provizyonu istenenden farklı bir tutarla kapattı.</translation>
    </message>
    <message>
        <source>Capture outcome mismatch</source>
        <translation>Kapama sonucu farklı</translation>
    </message>
    <message>
        <source>The provider&apos;s capture outcome contradicts the ledger.</source>
        <translation>Sağlayıcının provizyon kapama sonucu defterle çelişiyor.</translation>
    </message>
    <message>
        <source>Capture in doubt</source>
        <translation>Şüpheli kapama</translation>
    </message>
    <message>
        <source>A capture may have been made before a restore, and cannot be accepted now.</source>
        <translation>Geri yüklemeden önce bir provizyon kapatılmış olabilir ve şimdi kabul edilemiyor.</translation>
    </message>
    <message>
        <source>Check the payment at the provider, and import its settlement file. Closing the case lets the merchant retry.</source>
        <translation>Ödemeyi sağlayıcıda kontrol edin ve mutabakat dosyasını içe aktarın. Vaka kapatılınca işyeri yeniden deneyebilir.</translation>
    </message>
    <message>
        <source>Cancellation amount mismatch</source>
        <translation>İptal tutarı farklı</translation>
    </message>
    <message>
        <source>The provider canceled a different amount than was authorized.</source>
        <translation>Sağlayıcı, provizyondan farklı bir tutarı iptal etti.</translation>
    </message>
    <message>
        <source>Ask the provider whether it still holds or has charged any money. Resolve the payment if it is Unknown.</source>
        <translation>Sağlayıcıya provizyonda kalan veya tahsil edilen tutar olup olmadığını sorun. Ödeme belirsizse sonuçlandırın.</translation>
    </message>
    <message>
        <source>Cancellation outcome mismatch</source>
        <translation>İptal sonucu farklı</translation>
    </message>
    <message>
        <source>The provider&apos;s cancellation outcome contradicts the payment&apos;s status.</source>
        <translation>Sağlayıcının iptal sonucu ödemenin durumuyla çelişiyor.</translation>
    </message>
    <message>
        <source>Confirm with the provider. If a completed payment was not charged, post the difference.</source>
        <translation>Sağlayıcıdan teyit alın. Tamamlanan ödeme tahsil edilmediyse farkı muhasebeleştirin.</translation>
    </message>
    <message>
        <source>Cancellation in doubt</source>
        <translation>Şüpheli iptal</translation>
    </message>
    <message>
        <source>A cancellation may have been made before a restore, and cannot be accepted now.</source>
        <translation>Geri yüklemeden önce bir iptal yapılmış olabilir ve şimdi kabul edilemiyor.</translation>
    </message>
    <message>
        <source>Check the payment at the provider. Closing the case lets the merchant retry.</source>
        <translation>Ödemeyi sağlayıcıda kontrol edin. Vaka kapatılınca işyeri yeniden deneyebilir.</translation>
    </message>
    <message>
        <source>Unexpected authorization</source>
        <translation>Beklenmeyen provizyon</translation>
    </message>
    <message>
        <source>The provider holds money for a payment that failed, or that Tekil does not know.</source>
        <translation>Sağlayıcı, başarısız olan veya Tekil&apos;in bilmediği bir ödeme için provizyon tutuyor.</translation>
    </message>
    <message>
        <source>Cancel the authorization at the provider, then close the case.</source>
        <translation>Provizyonu sağlayıcıda iptal edin, ardından vakayı kapatın.</translation>
    </message>
    <message>
        <source>paid</source>
        <translation>ödendi</translation>
    </message>
    <message>
        <source>A charge, refund or withdrawal was sent after its deadline.</source>
        <translation>Bir tahsilat, iade veya para çekme, süresi geçtikten sonra gönderildi.</translation>
    </message>
    <message>
        <source>Withdrawal amount mismatch</source>
        <translation>Para çekme tutarı farklı</translation>
    </message>
    <message>
        <source>The provider reports a different amount for a withdrawal.</source>
        <translation>Sağlayıcı bir para çekme için farklı bir tutar bildiriyor.</translation>
    </message>
    <message>
        <source>Resolve the withdrawal if it is Unknown, then post the difference.</source>
        <translation>Para çekme belirsizse sonuçlandırın, sonra farkı muhasebeleştirin.</translation>
    </message>
    <message>
        <source>Withdrawal outcome mismatch</source>
        <translation>Para çekme sonucu farklı</translation>
    </message>
    <message>
        <source>The provider&apos;s withdrawal outcome contradicts the ledger.</source>
        <translation>Sağlayıcının bildirdiği para çekme sonucu defterle çelişiyor.</translation>
    </message>
    <message>
        <source>Withdrawal in doubt</source>
        <translation>Şüpheli para çekme</translation>
    </message>
    <message>
        <source>A withdrawal may have been paid before a restore, and cannot be accepted now.</source>
        <translation>Bir para çekme, geri yüklemeden önce ödenmiş olabilir ve şu anda kabul edilemiyor.</translation>
    </message>
    <message>
        <source>Check it at the provider, and import its settlement file. Closing the case lets the merchant retry.</source>
        <translation>Sağlayıcıda kontrol edin ve mutabakat dosyasını içe aktarın. Vaka kapanınca işyeri yeniden deneyebilir.</translation>
    </message>
    <message>
        <source>Unrequested withdrawal</source>
        <translation>Talep edilmemiş para çekme</translation>
    </message>
    <message>
        <source>The provider reports a withdrawal or a return that Tekil did not request.</source>
        <translation>Sağlayıcı, Tekil&apos;in istemediği bir para çekme veya geri dönüş bildiriyor.</translation>
    </message>
    <message>
        <source>Find out who requested it at the provider. If the money moved, post the difference.</source>
        <translation>Sağlayıcıda kimin istediğini öğrenin. Para hareketi olduysa farkı muhasebeleştirin.</translation>
    </message>
    <message>
        <source>canceled</source>
        <translation>iptal edildi</translation>
    </message>
    <message>
        <source>dismissed as wrong</source>
        <translation>hatalı olduğu için yok sayıldı</translation>
    </message>
    <message>
        <source>Confirm with the provider, then post the difference. That corrects the payment and its invoice.</source>
        <translation>Sağlayıcıyla teyit edin, ardından farkı muhasebeleştirin. Bu, ödemeyi ve faturasını düzeltir.</translation>
    </message>
    <message>
        <source>The provider reported a dispute as won, and later as lost or open again. The win is still posted.</source>
        <translation>Sağlayıcı bir itirazı önce kazanıldı, sonra kaybedildi veya yeniden açıldı olarak bildirdi. Kazanım kaydı hâlâ duruyor.</translation>
    </message>
    <message>
        <source>Ask the provider which is right. If it took the money again, post the difference. Otherwise close the case.</source>
        <translation>Hangisinin doğru olduğunu sağlayıcıya sorun. Parayı yeniden aldıysa farkı muhasebeleştirin. Aksi halde vakayı kapatın.</translation>
    </message>
    <message>
        <source>A later report from the provider contradicts this payment&apos;s outcome.</source>
        <translation>Sağlayıcının sonraki bir bildirimi bu ödemenin sonucuyla çelişiyor.</translation>
    </message>
</context>
<context>
    <name>ChainCheck</name>
    <message>
        <source>A public key in the database is invalid.</source>
        <translation>Veritabanındaki açık anahtarlardan biri geçersiz.</translation>
    </message>
    <message>
        <source>Entry %1 is missing.</source>
        <translation>%1 numaralı kayıt eksik.</translation>
    </message>
    <message>
        <source>Entry %1 was changed after it was sealed.</source>
        <translation>%1 numaralı kayıt mühürlendikten sonra değiştirilmiş.</translation>
    </message>
    <message>
        <source>The seal at entry %1 does not match the entries.</source>
        <translation>%1 numaralı kayıttaki mühür kayıtlarla uyuşmuyor.</translation>
    </message>
    <message>
        <source>The seal at entry %1 has no valid signature from a trusted key.</source>
        <translation>%1 numaralı kayıttaki mühürde güvenilen bir anahtarın geçerli imzası yok.</translation>
    </message>
</context>
<context>
    <name>ChannelFields</name>
    <message>
        <source>smtp://host:587 for STARTTLS, or smtps://host:465.</source>
        <translation>STARTTLS için smtp://sunucu:587 veya smtps://sunucu:465.</translation>
    </message>
    <message>
        <source>The incoming webhook&apos;s https:// URL. Only its host can be shown again.</source>
        <translation>Gelen webhook&apos;un https:// adresi. Daha sonra yalnızca sunucu adı gösterilebilir.</translation>
    </message>
    <message>
        <source>Enter this user&apos;s password, on one line.</source>
        <translation>Bu kullanıcının parolasını tek satırda girin.</translation>
    </message>
    <message>
        <source>Secrets cannot be stored until an engine is started with --secrets-key-file.</source>
        <translation>Bir motor --secrets-key-file ile başlatılana kadar gizli anahtarlar saklanamaz.</translation>
    </message>
</context>
<context>
    <name>ChargeAnswer</name>
    <message>
        <source>The outcome was Unknown for %1, until a status inquiry resolved it.</source>
        <translation>Sonuç %1 boyunca Belirsiz kaldı; bir durum sorgusuyla çözüldü.</translation>
    </message>
    <message>
        <source>The outcome was Unknown for %1, until a settlement file resolved it.</source>
        <translation>Sonuç %1 boyunca Belirsiz kaldı; bir mutabakat dosyasıyla çözüldü.</translation>
    </message>
    <message>
        <source>The outcome was Unknown for %1, until two operators resolved it.</source>
        <translation>Sonuç %1 boyunca Belirsiz kaldı; iki operatör tarafından çözüldü.</translation>
    </message>
    <message>
        <source>The outcome was Unknown for %1, until the provider confirmed it.</source>
        <translation>Sonuç %1 boyunca Belirsiz kaldı; ardından sağlayıcı doğruladı.</translation>
    </message>
    <message>
        <source>The customer disputes it.</source>
        <translation>Müşteri buna itiraz ediyor.</translation>
    </message>
    <message>
        <source>%1 went back to the customer, who has paid %2 net.</source>
        <translation>Müşteriye %1 geri döndü; net ödediği tutar %2.</translation>
    </message>
    <message>
        <source>The provider made an extra charge of %1, and it was returned</source>
        <translation>Sağlayıcı %1 fazla tahsilat yaptı ve bu tutar geri ödendi</translation>
    </message>
    <message>
        <source>The payment failed, but the provider charged %1</source>
        <translation>Ödeme başarısız oldu, ancak sağlayıcı %1 tahsil etti</translation>
    </message>
    <message>
        <source>Charged twice: the provider took %1 too much</source>
        <translation>İki kez tahsil edildi: sağlayıcı %1 fazla çekti</translation>
    </message>
    <message>
        <source>Charged %1 times: the provider took %2 too much</source>
        <translation>%1 kez tahsil edildi: sağlayıcı %2 fazla çekti</translation>
    </message>
    <message>
        <source>The extra charge is not refunded yet.</source>
        <translation>Fazla tahsilat henüz iade edilmedi.</translation>
    </message>
    <message>
        <source>Not known yet whether %1 was charged</source>
        <translation>%1 tahsil edildi mi, henüz bilinmiyor</translation>
    </message>
    <message>
        <source>Ask the customer not to pay again.</source>
        <translation>Müşteriden yeniden ödememesini isteyin.</translation>
    </message>
    <message>
        <source>Not certain yet what was charged</source>
        <translation>Ne tahsil edildiği henüz kesin değil</translation>
    </message>
    <message>
        <source>Operations is reviewing a case about this payment.</source>
        <translation>Operasyon bu ödemeyle ilgili bir vakayı inceliyor.</translation>
    </message>
    <message>
        <source>Not charged yet: %1 is on hold</source>
        <translation>Henüz tahsil edilmedi: %1 provizyonda</translation>
    </message>
    <message>
        <source>No outcome yet: the payment of %1 is in progress</source>
        <translation>Henüz sonuç yok: %1 tutarındaki ödeme sürüyor</translation>
    </message>
    <message>
        <source>Not charged by this payment</source>
        <translation>Bu ödemeyle tahsilat yapılmadı</translation>
    </message>
    <message>
        <source>Possibly twice: %1 was charged once here, and invoice %2 has the same amount</source>
        <translation>İki kez olabilir: burada %1 bir kez tahsil edildi, %2 faturasının tutarı da aynı</translation>
    </message>
    <message>
        <source>The merchant requested both, less than a day apart. Ask whether they are for one order.</source>
        <translation>İşyeri ikisini de bir günden kısa arayla istedi. Aynı sipariş için olup olmadıklarını sorun.</translation>
    </message>
    <message>
        <source>Charged once: %1</source>
        <translation>Bir kez tahsil edildi: %1</translation>
    </message>
    <message>
        <source>Not known yet whether %1 was paid</source>
        <translation>%1 ödendi mi, henüz bilinmiyor</translation>
    </message>
    <message>
        <source>No outcome yet: %1 is still to be paid</source>
        <translation>Henüz sonuç yok: %1 ödenmeyi bekliyor</translation>
    </message>
    <message>
        <source>Paid out once, and returned by the bank: %1</source>
        <translation>Bir kez ödendi, banka geri gönderdi: %1</translation>
    </message>
    <message>
        <source>Not paid: %1</source>
        <translation>Ödenmedi: %1</translation>
    </message>
    <message>
        <source>Refunded once: %1</source>
        <translation>Bir kez iade edildi: %1</translation>
    </message>
    <message>
        <source>Transferred once: %1</source>
        <translation>Bir kez aktarıldı: %1</translation>
    </message>
    <message>
        <source>Paid out once: %1</source>
        <translation>Bir kez ödendi: %1</translation>
    </message>
    <message>
        <source>Dispute of %1: %2</source>
        <translation>%1 tutarında itiraz: %2</translation>
    </message>
    <message>
        <source>%1 requests made one charge.</source>
        <translation>%1 istek tek bir tahsilat yaptı.</translation>
    </message>
    <message>
        <source>%1 requests made one operation.</source>
        <translation>%1 istek tek bir işlem oluşturdu.</translation>
    </message>
    <message>
        <source>Charged twice: another payment of this invoice took %1 as well</source>
        <translation>İki kez tahsil edildi: bu faturanın başka bir ödemesi de %1 çekti</translation>
    </message>
    <message>
        <source>Summary links that payment.</source>
        <translation>O ödemenin bağlantısı Özet sekmesindedir.</translation>
    </message>
    <message>
        <source>Account %1 was debited %2, and the adjustment did not return the difference to it.</source>
        <translation>Hesap %1 için %2 borç kaydedildi; düzeltme farkı bu hesaba geri vermedi.</translation>
    </message>
</context>
<context>
    <name>ChartLabels</name>
    <message>
        <source>No samples</source>
        <translation>Ölçüm yok</translation>
    </message>
    <message>
        <source>threshold %1</source>
        <translation>eşik %1</translation>
    </message>
    <message>
        <source>total · %1</source>
        <translation>toplam · %1</translation>
    </message>
    <message>
        <source>highest in this range</source>
        <translation>bu aralıktaki en yüksek</translation>
    </message>
    <message>
        <source>outage</source>
        <translation>kesinti</translation>
    </message>
</context>
<context>
    <name>ChartLines</name>
    <message>
        <source>peak</source>
        <translation>en yüksek</translation>
    </message>
    <message>
        <source>average</source>
        <translation>ortalama</translation>
    </message>
    <message>
        <source>peak p99</source>
        <translation>en yüksek p99</translation>
    </message>
    <message>
        <source>payments</source>
        <translation>ödeme</translation>
    </message>
    <message>
        <source>refunds</source>
        <translation>iade</translation>
    </message>
    <message>
        <source>now</source>
        <translation>şu an</translation>
    </message>
    <message>
        <source>last minute</source>
        <translation>son dakika</translation>
    </message>
    <message>
        <source>average, last minute</source>
        <translation>ortalama, son dakika</translation>
    </message>
    <message>
        <source>p99, last minute</source>
        <translation>p99, son dakika</translation>
    </message>
    <message>
        <source>total</source>
        <translation>toplam</translation>
    </message>
    <message>
        <source>not authenticated</source>
        <translation>kimliği doğrulanmadı</translation>
    </message>
</context>
<context>
    <name>ChartMarks</name>
    <message>
        <source>%1 outage</source>
        <translation>%1 kesintisi</translation>
    </message>
    <message>
        <source>%1 file imported</source>
        <translation>%1 dosyası içe aktarıldı</translation>
    </message>
    <message>
        <source>Engine started on %1</source>
        <translation>%1 üzerinde motor başladı</translation>
    </message>
    <message>
        <source>%1 (+%2 more)</source>
        <translation>%1 (+%2 daha)</translation>
    </message>
</context>
<context>
    <name>ClearingWords</name>
    <message>
        <source>Charge not reported</source>
        <translation>Raporlanmamış tahsilat</translation>
    </message>
    <message>
        <source>No settlement report lists this charge yet.</source>
        <translation>Bu tahsilat henüz bir mutabakat raporunda yok.</translation>
    </message>
    <message>
        <source>Refund not reported</source>
        <translation>Raporlanmamış iade</translation>
    </message>
    <message>
        <source>No settlement report lists this refund yet.</source>
        <translation>Bu iade henüz bir mutabakat raporunda yok.</translation>
    </message>
    <message>
        <source>Dispute not reported</source>
        <translation>Raporlanmamış itiraz</translation>
    </message>
    <message>
        <source>This dispute is posted, but no settlement report lists it yet.</source>
        <translation>Bu itiraz muhasebeleşti; ancak henüz bir mutabakat raporunda yok.</translation>
    </message>
    <message>
        <source>Not paid out</source>
        <translation>Hakedişe girmedi</translation>
    </message>
    <message>
        <source>This report lists money that is in no payout yet. Payouts are taken to pay the oldest reports first.</source>
        <translation>Bu rapordaki tutar henüz bir hakedişe girmedi. Hakedişlerin önce en eski raporları ödediği varsayılır.</translation>
    </message>
    <message>
        <source>Payout expected</source>
        <translation>Beklenen hakediş</translation>
    </message>
    <message>
        <source>No bank statement shows this payout yet.</source>
        <translation>Bu hakediş henüz bir banka ekstresinde yok.</translation>
    </message>
    <message>
        <source>Payout difference</source>
        <translation>Hakediş farkı</translation>
    </message>
    <message>
        <source>The bank account received a different amount than the provider paid out.</source>
        <translation>Banka hesabına geçen tutar, sağlayıcının ödediğinden farklı.</translation>
    </message>
    <message>
        <source>Not in the ledger</source>
        <translation>Defterde yok</translation>
    </message>
    <message>
        <source>A report lists money that the ledger does not have. Resolve its case.</source>
        <translation>Raporda, defterde olmayan bir tutar var. Vakasını çözün.</translation>
    </message>
    <message>
        <source>Posted difference</source>
        <translation>Kaydedilen fark</translation>
    </message>
    <message>
        <source>Operators posted this difference, and no report or payout has settled it.</source>
        <translation>Bu farkı operatörler kaydetti; henüz bir rapor veya hakedişle kapanmadı.</translation>
    </message>
    <message>
        <source>Currency conversion</source>
        <translation>Döviz çevrimi</translation>
    </message>
    <message>
        <source>Report missing</source>
        <translation>Rapor eksik</translation>
    </message>
    <message>
        <source>Withdrawal not reported</source>
        <translation>Raporlanmamış para çekme</translation>
    </message>
    <message>
        <source>No settlement report lists this withdrawal or its return as it is posted.</source>
        <translation>Hiçbir mutabakat raporu bu para çekmeyi veya geri dönüşünü defterdeki gibi göstermiyor.</translation>
    </message>
    <message>
        <source>The provider settled this payment in another currency. If this stays open, post a journal entry.</source>
        <translation>Sağlayıcı bu ödemeyi başka bir para biriminde ödedi. Kalem açık kalırsa yevmiye fişi girin.</translation>
    </message>
    <message>
        <source>Payouts differ from what the imported reports list. Import the missing reports, or post an opening balance.</source>
        <translation>Hakedişler içe aktarılan raporlardan farklı. Eksik raporları içe aktarın veya açılış bakiyesi girin.</translation>
    </message>
    <message>
        <source>Balance at the provider</source>
        <translation>Sağlayıcıdaki bakiye</translation>
    </message>
    <message>
        <source>An opening balance and later reports that are in no payout yet.</source>
        <translation>Henüz hiçbir hakedişte yer almayan açılış bakiyesi ve sonraki raporlar.</translation>
    </message>
    <message>
        <source>Journal entry</source>
        <translation>Yevmiye fişi</translation>
    </message>
    <message>
        <source>A journal entry ended an item that has since been settled. Reverse that entry.</source>
        <translation>Fişle kapatılan bir kalem sonradan kendiliğinden kapandı. Fişin ters kaydını girin.</translation>
    </message>
</context>
<context>
    <name>ColumnTotals</name>
    <message>
        <source>Total</source>
        <translation>Toplam</translation>
    </message>
    <message>
        <source>Too large</source>
        <translation>Çok büyük</translation>
    </message>
</context>
<context>
    <name>CsvWriter</name>
    <message>
        <source>Rows</source>
        <translation>Satır sayısı</translation>
    </message>
</context>
<context>
    <name>CustomerTimeline</name>
    <message>
        <source>Payment</source>
        <translation>Ödeme</translation>
    </message>
    <message>
        <source>Refund</source>
        <translation>İade</translation>
    </message>
    <message>
        <source>Refund of an extra charge</source>
        <translation>Fazla tahsilatın iadesi</translation>
    </message>
    <message>
        <source>Case: %1</source>
        <translation>Vaka: %1</translation>
    </message>
    <message>
        <source>Dispute</source>
        <translation>İtiraz</translation>
    </message>
    <message>
        <source>Debt</source>
        <translation>Borç</translation>
    </message>
    <message>
        <source>Open</source>
        <comment>a status</comment>
        <translation>Açık</translation>
    </message>
    <message>
        <source>Resolved</source>
        <translation>Çözüldü</translation>
    </message>
    <message>
        <source>Closed</source>
        <translation>Kapalı</translation>
    </message>
    <message>
        <source>Incurred</source>
        <translation>Oluştu</translation>
    </message>
    <message>
        <source>Reinstated</source>
        <translation>Yeniden açıldı</translation>
    </message>
    <message>
        <source>Repaid</source>
        <translation>Ödendi</translation>
    </message>
    <message>
        <source>Written off</source>
        <translation>Zarar yazılan</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zaman</translation>
    </message>
    <message>
        <source>Withdrawal %1</source>
        <translation>Para çekme %1</translation>
    </message>
    <message>
        <source>Transfer in %1</source>
        <translation>Gelen transfer %1</translation>
    </message>
    <message>
        <source>Transfer out %1</source>
        <translation>Giden transfer %1</translation>
    </message>
    <message>
        <source>Wallet top-up %1</source>
        <translation>Cüzdana yükleme %1</translation>
    </message>
    <message>
        <source>Invoice %1</source>
        <translation>Fatura %1</translation>
    </message>
    <message>
        <source>Another key</source>
        <translation>Başka anahtar</translation>
    </message>
    <message>
        <source>Changed request</source>
        <translation>Değişmiş istek</translation>
    </message>
    <message>
        <source>Same key</source>
        <translation>Aynı anahtar</translation>
    </message>
    <message>
        <source>%1, %2 times</source>
        <translation>%1, %2 kez</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>İstek</translation>
    </message>
    <message>
        <source>Wallet %1 opened</source>
        <translation>Cüzdan %1 açıldı</translation>
    </message>
    <message>
        <source>409 in progress</source>
        <translation>409 işleniyor</translation>
    </message>
    <message>
        <source>409 invoice paid</source>
        <translation>409 fatura ödenmiş</translation>
    </message>
    <message>
        <source>422 other payload</source>
        <translation>422 farklı içerik</translation>
    </message>
    <message>
        <source>response replayed</source>
        <translation>yanıt yeniden döndü</translation>
    </message>
    <message>
        <source>%1 replayed</source>
        <translation>%1 yeniden döndü</translation>
    </message>
    <message>
        <source>Page created</source>
        <translation>Sayfa oluşturuldu</translation>
    </message>
    <message>
        <source>Invoice and requests</source>
        <translation>Fatura ve istekler</translation>
    </message>
    <message>
        <source>Status or response</source>
        <translation>Durum veya yanıt</translation>
    </message>
    <message>
        <source>Net paid</source>
        <translation>Net ödenen</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Anahtar</translation>
    </message>
</context>
<context>
    <name>CustomerWords</name>
    <message>
        <source>Your payment of %1 is being processed. Please do not pay again.</source>
        <translation>%1 tutarındaki ödemeniz işleniyor. Lütfen tekrar ödeme yapmayın.</translation>
    </message>
    <message>
        <source>Your payment of %1 did not go through, and you were not charged.</source>
        <translation>%1 tutarındaki ödemeniz gerçekleşmedi; hesabınızdan tahsilat yapılmadı.</translation>
    </message>
    <message>
        <source>Your payment of %1 was charged on %2.</source>
        <translation>%1 tutarındaki ödemeniz %2 tarihinde tahsil edildi.</translation>
    </message>
    <message>
        <source>We are confirming your payment of %1 with the bank. Please do not pay again; we will let you know the result.</source>
        <translation>%1 tutarındaki ödemeniz için bankadan teyit bekliyoruz. Lütfen tekrar ödeme yapmayın; sonucu size bildireceğiz.</translation>
    </message>
    <message>
        <source>The bank has not confirmed your payment of %1 yet. Please do not pay again; we will let you know the result.</source>
        <translation>Banka %1 tutarındaki ödemenizi henüz teyit etmedi. Lütfen tekrar ödeme yapmayın; sonucu size bildireceğiz.</translation>
    </message>
    <message>
        <source>Your payment of %1 was charged on %2 and has been refunded in full.</source>
        <translation>%1 tutarındaki ödemeniz %2 tarihinde tahsil edildi ve tamamı iade edildi.</translation>
    </message>
    <message>
        <source>Your payment of %1 was charged on %2, and %3 has been refunded.</source>
        <translation>%1 tutarındaki ödemeniz %2 tarihinde tahsil edildi; %3 iade edildi.</translation>
    </message>
    <message>
        <source>Your payment of %1 was charged on %2. A refund of %3 is being processed.</source>
        <translation>%1 tutarındaki ödemeniz %2 tarihinde tahsil edildi. %3 tutarındaki iadeniz işleniyor.</translation>
    </message>
    <message>
        <source>Your payment of %1 did not go through. The bank charged it anyway, and has refunded that charge.</source>
        <translation>%1 tutarındaki ödemeniz gerçekleşmedi. Banka tutarı yine de tahsil etmiş ve bu tahsilatı iade etmiştir.</translation>
    </message>
    <message>
        <source>Your payment of %1 was recorded as failed, but the bank reported a charge. Please do not pay again.</source>
        <translation>%1 tutarındaki ödemeniz başarısız görünüyor, ancak banka tahsilat bildirdi. Lütfen tekrar ödeme yapmayın.</translation>
    </message>
    <message>
        <source>The original amount was %1.</source>
        <translation>İlk tutar %1 idi.</translation>
    </message>
    <message>
        <source>Your bank has returned %1 to you after a dispute.</source>
        <translation>Bankanız, itiraz sonucunda size %1 iade etti.</translation>
    </message>
    <message>
        <source>You were charged twice. The extra charge of %1 has not been refunded yet.</source>
        <translation>Sizden iki kez tahsilat yapıldı. %1 tutarındaki fazla tahsilat henüz iade edilmedi.</translation>
    </message>
    <message>
        <source>You were charged twice. A refund of the extra charge of %1 is being processed.</source>
        <translation>Sizden iki kez tahsilat yapıldı. %1 tutarındaki fazla tahsilatın iadesi işleniyor.</translation>
    </message>
    <message>
        <source>You were charged twice. The extra charge of %1 has been refunded.</source>
        <translation>Sizden iki kez tahsilat yapıldı. %1 tutarındaki fazla tahsilat iade edildi.</translation>
    </message>
    <message>
        <source>The bank also reported an extra charge of %1.</source>
        <translation>Banka ayrıca %1 tutarında fazladan bir tahsilat bildirdi.</translation>
    </message>
    <message>
        <source>A refund of %1 is being processed.</source>
        <translation>%1 tutarındaki iade işleniyor.</translation>
    </message>
    <message>
        <source>We have not received your payment of %1 yet. You can finish it on the payment page.</source>
        <translation>%1 tutarındaki ödemeniz henüz bize ulaşmadı. Ödeme sayfasından tamamlayabilirsiniz.</translation>
    </message>
    <message>
        <source>%1 is on hold for your order. You have not been charged yet.</source>
        <translation>Siparişiniz için %1 tutarında provizyon alındı. Henüz tahsilat yapılmadı.</translation>
    </message>
    <message>
        <source>Your payment of %1 was canceled, and you were not charged. Your bank may take a few days to release a hold.</source>
        <translation>%1 tutarındaki ödemeniz iptal edildi ve tahsilat yapılmadı. Bankanızın provizyonu kaldırması birkaç gün sürebilir.</translation>
    </message>
    <message>
        <source>This attempt to pay %1 did not go through. Another payment of %2 paid the invoice on %3.</source>
        <translation>%1 tutarındaki bu ödeme denemeniz gerçekleşmedi. Fatura, %3 tarihinde %2 tutarındaki başka bir ödemeyle ödendi.</translation>
    </message>
    <message>
        <source>This attempt to pay %1 did not go through. Another payment for the invoice is under way, so please do not pay again.</source>
        <translation>%1 tutarındaki bu ödeme denemeniz gerçekleşmedi. Fatura için başka bir ödeme işleniyor; lütfen yeniden ödeme yapmayın.</translation>
    </message>
    <message>
        <source>A dispute about it is open, and has not been decided.</source>
        <translation>Bu ödemeyle ilgili açık bir itiraz var; henüz karar verilmedi.</translation>
    </message>
    <message>
        <source>The charge includes a surcharge of %1 for instalments.</source>
        <translation>Bu tutara %1 vade farkı dahildir.</translation>
    </message>
    <message>
        <source>A refund of %1 did not go through. We are looking into it, and will let you know the result.</source>
        <translation>%1 tutarındaki iade gerçekleşmedi. Konuyu inceliyoruz, sonucu size bildireceğiz.</translation>
    </message>
</context>
<context>
    <name>DayExport</name>
    <message>
        <source>CSV with control totals (*.csv)</source>
        <translation>Kontrol toplamlı CSV (*.csv)</translation>
    </message>
    <message>
        <source>CSV without control totals (*.csv)</source>
        <translation>Kontrol toplamsız CSV (*.csv)</translation>
    </message>
    <message>
        <source>Only closed days can be exported.</source>
        <translation>Yalnızca kapalı günler dışa aktarılabilir.</translation>
    </message>
    <message>
        <source>hledger journal (*.journal)</source>
        <translation>hledger yevmiyesi (*.journal)</translation>
    </message>
</context>
<context>
    <name>DayTables</name>
    <message>
        <source>Closed</source>
        <translation>Kapalı</translation>
    </message>
    <message>
        <source>Requested</source>
        <translation>Talep edildi</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Açık</translation>
    </message>
    <message>
        <source>Not ended</source>
        <translation>Bitmedi</translation>
    </message>
    <message>
        <source>Day</source>
        <translation>Gün</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Entries</source>
        <translation>Kayıtlar</translation>
    </message>
    <message>
        <source>Carried</source>
        <translation>Devredilen</translation>
    </message>
    <message>
        <source>Time zone</source>
        <translation>Saat dilimi</translation>
    </message>
    <message>
        <source>Approved by</source>
        <translation>Onaylayan</translation>
    </message>
    <message>
        <source>Item</source>
        <translation>Kalem</translation>
    </message>
    <message>
        <source>Subject</source>
        <translation>Konu</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Carried by</source>
        <translation>Devreden</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Not</translation>
    </message>
</context>
<context>
    <name>DayWords</name>
    <message>
        <source>Missing file</source>
        <translation>Eksik dosya</translation>
    </message>
    <message>
        <source>Held file</source>
        <translation>Bekletilen dosya</translation>
    </message>
    <message>
        <source>Quarantined file</source>
        <translation>Karantinadaki dosya</translation>
    </message>
    <message>
        <source>Unknown payment</source>
        <translation>Belirsiz ödeme</translation>
    </message>
    <message>
        <source>Unknown refund</source>
        <translation>Belirsiz iade</translation>
    </message>
    <message>
        <source>Open case</source>
        <translation>Açık vaka</translation>
    </message>
    <message>
        <source>Suspense</source>
        <translation>Askı hesabı</translation>
    </message>
    <message>
        <source>Debt</source>
        <translation>Borç</translation>
    </message>
    <message>
        <source>Clearing</source>
        <translation>Takas</translation>
    </message>
    <message>
        <source>open</source>
        <translation>açık</translation>
    </message>
    <message>
        <source>closed</source>
        <translation>kapalı</translation>
    </message>
    <message>
        <source>Carried items</source>
        <translation>Devredilen kalemler</translation>
    </message>
    <message>
        <source>carried</source>
        <translation>devredildi</translation>
    </message>
    <message>
        <source>This is the first close. All earlier entries become its opening balances, and earlier days cannot be closed separately.</source>
        <translation>Bu ilk kapanıştır. Önceki tüm kayıtlar açılış bakiyesi olur; önceki günler ayrıca kapatılamaz.</translation>
    </message>
    <message>
        <source>Unknown withdrawal</source>
        <translation>Belirsiz para çekme</translation>
    </message>
    <message>
        <source>Late payout</source>
        <translation>Geciken hakediş</translation>
    </message>
    <message>
        <source>Bank lines not posted</source>
        <translation>Kaydedilmemiş banka hareketleri</translation>
    </message>
    <message>
        <source>Closing. Entries summed: %1. Totals stored up to account %2 of %3.</source>
        <translation>Kapatılıyor. Toplanan kayıt: %1. Hesap toplamları %2 numaralı hesaba kadar kaydedildi; son hesap %3.</translation>
    </message>
    <message>
        <source>Closing. Entries summed: %1, up to %2.</source>
        <translation>Kapatılıyor. Toplanan kayıt: %1; ulaşılan an: %2.</translation>
    </message>
    <message>
        <source>Suggested deposit</source>
        <translation>Önerilen hesap girişi</translation>
    </message>
    <message>
        <source>Unmatched deposit</source>
        <translation>Eşleşmeyen hesap girişi</translation>
    </message>
    <message>
        <source>Missing statement</source>
        <translation>Eksik ekstre</translation>
    </message>
    <message>
        <source>%1, for %2</source>
        <comment>an entry&apos;s kind and its ledger day</comment>
        <translation>%1, %2 için</translation>
    </message>
</context>
<context>
    <name>DeclineCodes</name>
    <message>
        <source>The issuer declined without giving a reason</source>
        <translation>Kartı veren banka neden belirtmeden reddetti</translation>
    </message>
    <message>
        <source>The issuer asks the customer to call</source>
        <translation>Kartı veren banka müşterinin aramasını istiyor</translation>
    </message>
    <message>
        <source>The card has expired</source>
        <translation>Kartın süresi dolmuş</translation>
    </message>
    <message>
        <source>The security code is wrong</source>
        <translation>Güvenlik kodu yanlış</translation>
    </message>
    <message>
        <source>The card number is wrong</source>
        <translation>Kart numarası yanlış</translation>
    </message>
    <message>
        <source>The card is reported lost or stolen</source>
        <translation>Kart kayıp veya çalıntı olarak bildirilmiş</translation>
    </message>
    <message>
        <source>Declined as suspected fraud</source>
        <translation>Dolandırıcılık şüphesiyle reddedildi</translation>
    </message>
    <message>
        <source>The card does not allow this payment</source>
        <translation>Kart bu ödemeye izin vermiyor</translation>
    </message>
    <message>
        <source>The card&apos;s limit is exceeded</source>
        <translation>Kartın limiti aşıldı</translation>
    </message>
    <message>
        <source>Insufficient funds</source>
        <translation>Yetersiz bakiye</translation>
    </message>
    <message>
        <source>The issuer requires 3-D Secure</source>
        <translation>Kartı veren banka 3-D Secure istiyor</translation>
    </message>
    <message>
        <source>The customer failed 3-D Secure</source>
        <translation>Müşteri 3-D Secure doğrulamasını geçemedi</translation>
    </message>
    <message>
        <source>The card does not support this currency</source>
        <translation>Kart bu para birimini desteklemiyor</translation>
    </message>
    <message>
        <source>The issuer could not process the payment</source>
        <translation>Kartı veren banka ödemeyi işleyemedi</translation>
    </message>
    <message>
        <source>The issuer does not accept this card or payment</source>
        <translation>Kartı veren banka bu kartı veya ödemeyi kabul etmiyor</translation>
    </message>
    <message>
        <source>Corrected to Failed after a later report</source>
        <translation>Sonraki bir bildirim üzerine Başarısız olarak düzeltildi</translation>
    </message>
</context>
<context>
    <name>DeskStanding</name>
    <message>
        <source>%1, no engine</source>
        <comment>when it would be asked</comment>
        <translation>%1, motor yok</translation>
    </message>
    <message>
        <source>%1, away</source>
        <comment>a person</comment>
        <translation>%1, çevrimdışı</translation>
    </message>
    <message numerus="yes">
        <source>%n attempts</source>
        <translation>
            <numerusform>%n deneme</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>how often sent, how often asked</comment>
        <translation>%1, %2</translation>
    </message>
    <message numerus="yes">
        <source>%n status inquiries</source>
        <translation>
            <numerusform>%n durum sorgusu</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, no status inquiry yet</source>
        <comment>how often sent</comment>
        <translation>%1, henüz durum sorgusu yok</translation>
    </message>
    <message>
        <source>Not supported</source>
        <translation>Desteklenmiyor</translation>
    </message>
    <message>
        <source>In progress</source>
        <translation>Sorgulanıyor</translation>
    </message>
    <message>
        <source>Due now</source>
        <translation>Sırada</translation>
    </message>
    <message>
        <source>Queued since %1</source>
        <comment>no engine asks</comment>
        <translation>Sırada (%1)</translation>
    </message>
    <message>
        <source>Calls so far</source>
        <translation>Yapılan çağrılar</translation>
    </message>
    <message>
        <source>Last inquiry</source>
        <translation>Son sorgu</translation>
    </message>
    <message>
        <source>Next inquiry</source>
        <translation>Sonraki sorgu</translation>
    </message>
    <message>
        <source>Assignee</source>
        <translation>Sorumlu</translation>
    </message>
    <message>
        <source>Unassigned</source>
        <translation>Atanmadı</translation>
    </message>
</context>
<context>
    <name>DisputeFields</name>
    <message>
        <source>Open</source>
        <translation>Açık</translation>
    </message>
    <message>
        <source>Evidence submitted</source>
        <translation>Kanıt gönderildi</translation>
    </message>
    <message>
        <source>Won</source>
        <translation>Kazanıldı</translation>
    </message>
    <message>
        <source>Lost</source>
        <translation>Kaybedildi</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Evidence due</source>
        <translation>Kanıt son tarihi</translation>
    </message>
    <message>
        <source>Provider&apos;s reference</source>
        <translation>Sağlayıcı referansı</translation>
    </message>
    <message>
        <source>Cardholder&apos;s claim</source>
        <translation>Kart sahibinin iddiası</translation>
    </message>
    <message>
        <source>Dispute fee</source>
        <translation>İtiraz ücreti</translation>
    </message>
    <message>
        <source>YYYY-MM-DD</source>
        <translation>GG.AA.YYYY</translation>
    </message>
    <message>
        <source>Required</source>
        <translation>Zorunlu</translation>
    </message>
    <message>
        <source>Use YYYY-MM-DD.</source>
        <translation>GG.AA.YYYY biçimini kullanın.</translation>
    </message>
    <message>
        <source>Use the format %1.</source>
        <translation>%1 biçimini kullanın.</translation>
    </message>
</context>
<context>
    <name>DisputeWords</name>
    <message>
        <source>Fraud</source>
        <translation>Dolandırıcılık</translation>
    </message>
    <message>
        <source>Charge not recognized</source>
        <translation>İşlem tanınmıyor</translation>
    </message>
    <message>
        <source>Charged twice</source>
        <translation>İki kez çekildi</translation>
    </message>
    <message>
        <source>Product not received</source>
        <translation>Ürün teslim edilmedi</translation>
    </message>
    <message>
        <source>Product not as described</source>
        <translation>Ürün tanıma uymuyor</translation>
    </message>
    <message>
        <source>Refund not received</source>
        <translation>İade alınmadı</translation>
    </message>
    <message>
        <source>Subscription canceled</source>
        <translation>Abonelik iptal edilmiş</translation>
    </message>
    <message>
        <source>The settlement line that reported it was voided or unmatched. Its postings were reversed.</source>
        <translation>İtirazı bildiren mutabakat satırı iptal edildi veya eşleşmesi kaldırıldı. Kayıtları geri alındı.</translation>
    </message>
    <message>
        <source>The inquiry closed without a chargeback.</source>
        <translation>Bilgi talebi ters ibraz olmadan kapandı.</translation>
    </message>
    <message>
        <source>The dispute was decided for the merchant.</source>
        <translation>İtiraz işyeri lehine sonuçlandı.</translation>
    </message>
    <message>
        <source>The cardholder keeps the money.</source>
        <translation>Para kart sahibinde kalır.</translation>
    </message>
    <message>
        <source>Evidence was submitted. The card issuer decides next.</source>
        <translation>Kanıt gönderildi. Kararı kartı veren banka verecek.</translation>
    </message>
    <message>
        <source>The deadline is not known. Look it up at the provider, and enter it with Update.</source>
        <translation>Son tarih bilinmiyor. Sağlayıcıdan öğrenip Güncelle ile girin.</translation>
    </message>
    <message>
        <source>The deadline has passed. If the provider sends no event, enter the outcome with Update.</source>
        <translation>Süre doldu. Sağlayıcı olay göndermiyorsa sonucu Güncelle ile girin.</translation>
    </message>
    <message>
        <source>Submit evidence at the provider within %1, or accept the dispute there.</source>
        <comment>a duration</comment>
        <translation>%1 içinde kanıtı sağlayıcıya gönderin veya itirazı orada kabul edin.</translation>
    </message>
    <message>
        <source>The ledger does not match the provider yet. Post the difference from its case.</source>
        <translation>Defter henüz sağlayıcıyla uyuşmuyor. Farkı vakasından muhasebeleştirin.</translation>
    </message>
    <message>
        <source>It concerns an extra charge, so the merchant does not see it.</source>
        <translation>Fazla bir tahsilata ait olduğu için işyeri bunu görmez.</translation>
    </message>
    <message>
        <source>Evidence due</source>
        <translation>Kanıt son tarihi</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Neden</translation>
    </message>
    <message>
        <source>Withdrawn</source>
        <translation>Çekilen tutar</translation>
    </message>
    <message>
        <source>Fee</source>
        <translation>Komisyon</translation>
    </message>
    <message>
        <source>Reported by</source>
        <translation>Bildiren</translation>
    </message>
    <message>
        <source>Provider event</source>
        <translation>Sağlayıcı olayı</translation>
    </message>
    <message>
        <source>Settlement file</source>
        <translation>Mutabakat dosyası</translation>
    </message>
    <message>
        <source>Operator</source>
        <translation>Operatör</translation>
    </message>
</context>
<context>
    <name>DoubleCharge</name>
    <message>
        <source>Yes. The provider made an extra charge, which is not refunded yet.</source>
        <translation>Evet. Sağlayıcı fazla tahsilat yaptı ve bu henüz iade edilmedi.</translation>
    </message>
    <message>
        <source>Operations refunds it from its case. Ask the customer not to pay again.</source>
        <translation>Operasyon bunu vakasından iade eder. Müşteriden yeniden ödeme yapmamasını isteyin.</translation>
    </message>
    <message>
        <source>This cannot be answered yet. The outcome of a payment is not confirmed.</source>
        <translation>Henüz yanıtlanamıyor. Bir ödemenin sonucu doğrulanmadı.</translation>
    </message>
    <message>
        <source>The customer may have been charged. Ask them not to pay again.</source>
        <translation>Tahsilat yapılmış olabilir. Müşteriden yeniden ödeme yapmamasını isteyin.</translation>
    </message>
    <message>
        <source>Possibly. The provider reported an extra charge, and no refund is recorded.</source>
        <translation>Olabilir. Sağlayıcı fazla tahsilat bildirdi ve kayıtlı bir iade yok.</translation>
    </message>
    <message>
        <source>Its case is closed. Ask operations how it was settled.</source>
        <translation>Vakası kapatılmış. Nasıl sonuçlandığını operasyona sorun.</translation>
    </message>
    <message>
        <source>Possibly. Separate payments have the same amount, less than a day apart.</source>
        <translation>Olabilir. Bir günden kısa arayla aynı tutarda ayrı ödemeler var.</translation>
    </message>
    <message>
        <source>The merchant requested each of them. Ask the merchant whether they are for one order.</source>
        <translation>Her birini işyeri istedi. Aynı siparişe ait olup olmadıklarını işyerine sorun.</translation>
    </message>
    <message>
        <source>The customer&apos;s bank may take a few days to show it.</source>
        <translation>Müşterinin bankasında görünmesi birkaç gün sürebilir.</translation>
    </message>
    <message>
        <source>Two separate payments had the same amount, and the money of one has been returned.</source>
        <translation>Aynı tutarda iki ayrı ödeme vardı; birinin parası geri ödendi.</translation>
    </message>
    <message>
        <source>No. Requests were repeated, but no payment was charged more than once.</source>
        <translation>Hayır. İstekler yinelendi, ancak hiçbir ödeme birden fazla tahsil edilmedi.</translation>
    </message>
    <message>
        <source>A repeated request never makes a new charge.</source>
        <translation>Yinelenen bir istek hiçbir zaman yeni tahsilat yapmaz.</translation>
    </message>
    <message>
        <source>It has been refunded.</source>
        <translation>İade edildi.</translation>
    </message>
    <message>
        <source>The customer&apos;s bank has returned it after a dispute.</source>
        <translation>Müşterinin bankası itiraz üzerine geri ödedi.</translation>
    </message>
    <message>
        <source>Its case was closed without a refund.</source>
        <translation>Vakası iade yapılmadan kapatıldı.</translation>
    </message>
    <message>
        <source>It has not been refunded.</source>
        <translation>İade edilmedi.</translation>
    </message>
    <message>
        <source>Its refund is not confirmed yet.</source>
        <translation>İadesi henüz doğrulanmadı.</translation>
    </message>
    <message>
        <source>a separate payment of the same amount as invoice %1, made %2 later.</source>
        <translation>%1 faturasıyla aynı tutarda, ondan %2 sonra yapılmış ayrı bir ödeme.</translation>
    </message>
    <message>
        <source>At least one was returned in full.</source>
        <translation>En az biri tümüyle geri ödendi.</translation>
    </message>
    <message>
        <source>At least one is only a hold, which a bank may show as a charge.</source>
        <translation>En az biri yalnızca provizyondur; banka bunu tahsilat gibi gösterebilir.</translation>
    </message>
    <message>
        <source>Both were charged.</source>
        <translation>İkisi de tahsil edildi.</translation>
    </message>
    <message>
        <source>%1 requests made this one payment.</source>
        <translation>%1 istekten tek bir ödeme oluştu.</translation>
    </message>
    <message>
        <source>operations is reviewing the case “%1”.</source>
        <translation>operasyon “%1” vakasını inceliyor.</translation>
    </message>
    <message>
        <source>the provider has not confirmed whether it was charged.</source>
        <translation>sağlayıcı tahsil edilip edilmediğini doğrulamadı.</translation>
    </message>
    <message>
        <source>it is still being processed.</source>
        <translation>hâlâ işleniyor.</translation>
    </message>
    <message>
        <source>the payment failed, but the provider charged it.</source>
        <translation>ödeme başarısız oldu, ancak sağlayıcı tahsil etti.</translation>
    </message>
    <message>
        <source>the provider charged it a second time.</source>
        <translation>sağlayıcı ikinci kez tahsil etti.</translation>
    </message>
    <message>
        <source>Invoice %1, %2, %3: %4</source>
        <comment>an amount, a time, a finding</comment>
        <translation>Fatura %1, %2, %3: %4</translation>
    </message>
    <message>
        <source>No. No payment was charged more than once.</source>
        <translation>Hayır. Hiçbir ödeme birden fazla tahsil edilmedi.</translation>
    </message>
    <message>
        <source>Older findings of this kind: %1</source>
        <translation>Bu türden daha eski bulgu: %1</translation>
    </message>
    <message>
        <source>The provider charged a payment that had failed. It is not refunded yet.</source>
        <translation>Sağlayıcı, başarısız olan bir ödemeyi tahsil etti. Tutar henüz iade edilmedi.</translation>
    </message>
    <message>
        <source>If the customer paid again, they were charged twice. Operations refunds it from its case.</source>
        <translation>Müşteri yeniden ödediyse iki kez tahsilat yapılmıştır. Operasyon, vaka üzerinden iade eder.</translation>
    </message>
    <message>
        <source>There was an extra charge, and it has been returned.</source>
        <translation>Fazladan bir tahsilat yapılmış ve iade edilmiş.</translation>
    </message>
    <message>
        <source>Among the payments with this customer ID or wallet, none has an extra charge and no two look alike.</source>
        <translation>Bu müşteri kimliğiyle veya cüzdanla yapılan ödemelerde fazladan tahsilat ya da birbirine benzeyen ödeme yok.</translation>
    </message>
</context>
<context>
    <name>DraftSummary</name>
    <message>
        <source>No lines were read.</source>
        <translation>Hiç satır okunamadı.</translation>
    </message>
    <message>
        <source>pending: %1</source>
        <translation>bekleyen: %1</translation>
    </message>
    <message>
        <source>skipped as failed: %1</source>
        <translation>başarısız olduğu için atlanan: %1</translation>
    </message>
    <message>
        <source>The file cannot be read with this mapping.</source>
        <translation>Dosya bu eşlemeyle okunamıyor.</translation>
    </message>
    <message>
        <source>Rejected rows: %1. The first is in line %2: %3</source>
        <translation>Reddedilen satır: %1. İlki %2. satırda: %3</translation>
    </message>
    <message>
        <source>No total in the file confirms this. Compare it with your bank&apos;s figures.</source>
        <translation>Dosyada bunu doğrulayan bir toplam yok. Bankanın rakamlarıyla karşılaştırın.</translation>
    </message>
    <message>
        <source>The file&apos;s own totals or balances agree.</source>
        <translation>Dosyadaki toplamlar ya da bakiyeler tutuyor.</translation>
    </message>
</context>
<context>
    <name>DrillDown</name>
    <message>
        <source>Show table sizes</source>
        <translation>Tablo boyutlarını göster</translation>
    </message>
    <message>
        <source>Show current lock waits</source>
        <translation>Güncel kilit beklemelerini göster</translation>
    </message>
    <message>
        <source>Show account %1</source>
        <translation>%1 numaralı hesabı göster</translation>
    </message>
    <message>
        <source>Show retried payments</source>
        <translation>Yeniden denenen ödemeleri göster</translation>
    </message>
    <message>
        <source>Show Unknown payments</source>
        <translation>Belirsiz ödemeleri göster</translation>
    </message>
    <message>
        <source>Open Reconciliation</source>
        <translation>Mutabakat sayfasını aç</translation>
    </message>
    <message>
        <source>Show Unknown refunds</source>
        <translation>Belirsiz iadeleri göster</translation>
    </message>
</context>
<context>
    <name>EffectView</name>
    <message>
        <source>On approval</source>
        <translation>Onaydan sonra</translation>
    </message>
    <message>
        <source>Payment</source>
        <translation>Ödeme</translation>
    </message>
    <message>
        <source>Refunded</source>
        <translation>İade edilen</translation>
    </message>
    <message>
        <source>Reservation</source>
        <translation>Bloke</translation>
    </message>
    <message>
        <source>Posted</source>
        <translation>Bakiye</translation>
    </message>
    <message>
        <source>Reserved</source>
        <translation>Bloke</translation>
    </message>
    <message>
        <source>Available</source>
        <translation>Kullanılabilir</translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>ve %n tane daha</numerusform>
        </translation>
    </message>
    <message>
        <source>Settled by</source>
        <translation>Mutabakat kaydı</translation>
    </message>
    <message>
        <source>line %1, %2</source>
        <comment>of a file, the provider&apos;s reference</comment>
        <translation>satır %1, %2</translation>
    </message>
    <message>
        <source>Charge %1</source>
        <comment>the provider&apos;s reference</comment>
        <translation>Tahsilat %1</translation>
    </message>
    <message>
        <source>Case</source>
        <translation>Vaka</translation>
    </message>
    <message>
        <source>open</source>
        <translation>açık</translation>
    </message>
    <message>
        <source>resolved</source>
        <translation>sonuçlandı</translation>
    </message>
    <message>
        <source>Payout</source>
        <translation>Hakediş</translation>
    </message>
    <message>
        <source>expected</source>
        <translation>bekleniyor</translation>
    </message>
    <message>
        <source>matched</source>
        <translation>eşleşti</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>eksik</translation>
    </message>
    <message>
        <source>Refund</source>
        <translation>İade</translation>
    </message>
    <message>
        <source>Refund made at the provider</source>
        <translation>Sağlayıcıda yapılan iade</translation>
    </message>
    <message>
        <source>Failed refund reversed</source>
        <translation>Başarısız iadenin ters kaydı</translation>
    </message>
    <message>
        <source>Chargeback reversed</source>
        <translation>Ters ibraz iptali</translation>
    </message>
    <message>
        <source>Chargeback</source>
        <translation>Ters ibraz</translation>
    </message>
    <message>
        <source>Excess at the provider</source>
        <translation>Sağlayıcıdaki fazla tutar</translation>
    </message>
    <message>
        <source>Shortfall at the provider</source>
        <translation>Sağlayıcıdaki eksik tutar</translation>
    </message>
    <message>
        <source>only when %1 confirms</source>
        <comment>the provider&apos;s name</comment>
        <translation>yalnızca %1 teyit edince</translation>
    </message>
    <message>
        <source>on approval</source>
        <translation>onaydan sonra</translation>
    </message>
    <message>
        <source>File results</source>
        <translation>Dosya sonuçları</translation>
    </message>
    <message>
        <source>approval required</source>
        <translation>onay gerekiyor</translation>
    </message>
    <message>
        <source>applied</source>
        <translation>işlenir</translation>
    </message>
    <message>
        <source>Cases to review</source>
        <translation>İncelenecek vakalar</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Döküm</translation>
    </message>
    <message>
        <source>Charged payments</source>
        <translation>Tahsil edilen ödemeler</translation>
    </message>
    <message>
        <source>Payments not charged</source>
        <translation>Tahsil edilmeyen ödemeler</translation>
    </message>
    <message>
        <source>Completed refunds</source>
        <translation>Tamamlanan iadeler</translation>
    </message>
    <message>
        <source>Other pending results</source>
        <translation>Bekleyen diğer sonuçlar</translation>
    </message>
    <message>
        <source>Underpaid</source>
        <translation>Eksik ödenen</translation>
    </message>
    <message>
        <source>Overpaid</source>
        <translation>Fazla ödenen</translation>
    </message>
    <message>
        <source>refunded</source>
        <translation>iade edildi</translation>
    </message>
    <message>
        <source>received</source>
        <translation>hesaba geçti</translation>
    </message>
    <message>
        <source>Charge</source>
        <translation>Tahsilat</translation>
    </message>
    <message>
        <source>Refund reserved</source>
        <translation>İade için bloke</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>Önce</translation>
    </message>
    <message>
        <source>After</source>
        <translation>Sonra</translation>
    </message>
    <message>
        <source>the refund only when %1 confirms</source>
        <translation>iade yalnızca %1 doğrulayınca</translation>
    </message>
    <message>
        <source>refund due</source>
        <translation>iade bekliyor</translation>
    </message>
    <message>
        <source>charged</source>
        <translation>tahsil edildi</translation>
    </message>
    <message>
        <source>refunding</source>
        <translation>iade ediliyor</translation>
    </message>
    <message>
        <source>removed</source>
        <translation>kaldırılır</translation>
    </message>
    <message>
        <source>unmatched</source>
        <translation>eşleştirmesi kaldırıldı</translation>
    </message>
    <message>
        <source>voided</source>
        <translation>iptal</translation>
    </message>
    <message>
        <source>Lines</source>
        <translation>Satırlar</translation>
    </message>
    <message>
        <source>Lines also in other files</source>
        <translation>Başka dosyalarda da olan satırlar</translation>
    </message>
    <message>
        <source>kept</source>
        <translation>kalır</translation>
    </message>
    <message>
        <source>Matched lines</source>
        <translation>Eşleşen satırlar</translation>
    </message>
    <message>
        <source>Chargeback lines</source>
        <translation>Ters ibraz satırları</translation>
    </message>
    <message>
        <source>Payouts</source>
        <translation>Hakedişler</translation>
    </message>
    <message>
        <source>Bank entries</source>
        <translation>Banka hareketleri</translation>
    </message>
    <message>
        <source>Matched deposits</source>
        <translation>Eşleşen hesap girişleri</translation>
    </message>
    <message>
        <source>Open cases</source>
        <translation>Açık vaka</translation>
    </message>
    <message>
        <source>Outcomes that it decided</source>
        <translation>Belirlediği sonuçlar</translation>
    </message>
    <message>
        <source>kept, with a case</source>
        <translation>kalır, vaka açılır</translation>
    </message>
    <message>
        <source>won</source>
        <translation>kazanıldı</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>kaybedildi</translation>
    </message>
    <message>
        <source>evidence submitted</source>
        <translation>kanıt gönderildi</translation>
    </message>
    <message>
        <source>recorded</source>
        <translation>kayıtlı</translation>
    </message>
    <message>
        <source>Evidence due</source>
        <translation>Kanıt son tarihi</translation>
    </message>
    <message>
        <source>Captured</source>
        <translation>Tahsil edilen</translation>
    </message>
    <message>
        <source>Released to the customer</source>
        <translation>Serbest bırakılan</translation>
    </message>
    <message>
        <source>Only the capture fails. The payment can be captured or canceled again.</source>
        <translation>Yalnızca kapama başarısız olur. Provizyon yeniden kapatılabilir veya iptal edilebilir.</translation>
    </message>
    <message>
        <source>The provider is not called. Confirm that it no longer holds this money.</source>
        <translation>Sağlayıcı çağrılmaz. Bu tutarı artık provizyonda tutmadığını teyit edin.</translation>
    </message>
    <message>
        <source>Withdrawal</source>
        <translation>Para çekme</translation>
    </message>
    <message>
        <source>Paid withdrawals</source>
        <translation>Ödenen para çekmeler</translation>
    </message>
    <message>
        <source>Returned withdrawals</source>
        <translation>Geri dönen para çekmeler</translation>
    </message>
    <message>
        <source>Debt</source>
        <translation>Borç</translation>
    </message>
    <message>
        <source>Posting date</source>
        <translation>Kayıt tarihi</translation>
    </message>
    <message>
        <source>Clearing item %1</source>
        <translation>Takas kalemi %1</translation>
    </message>
    <message>
        <source>Ledger</source>
        <translation>Defter</translation>
    </message>
    <message>
        <source>%1 is credited %2</source>
        <translation>%1 hesabına %2 alacak yazılır</translation>
    </message>
    <message>
        <source>%1 is debited %2</source>
        <translation>%1 hesabına %2 borç yazılır</translation>
    </message>
    <message>
        <source>Dispute</source>
        <translation>İtiraz</translation>
    </message>
    <message>
        <source>Provider&apos;s reference</source>
        <translation>Sağlayıcı referansı</translation>
    </message>
    <message>
        <source>Account %1</source>
        <translation>Hesap %1</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Charged back</source>
        <translation>Ters ibraz edildi</translation>
    </message>
    <message>
        <source>Refund amount</source>
        <translation>İade tutarı</translation>
    </message>
    <message>
        <source>Disputed amount</source>
        <translation>İtiraz tutarı</translation>
    </message>
    <message>
        <source>Held money</source>
        <translation>Tutulan para</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Amount of the case</source>
        <translation>Vaka tutarı</translation>
    </message>
    <message>
        <source>payable again</source>
        <translation>yeniden ödenebilir</translation>
    </message>
    <message>
        <source>not payable</source>
        <translation>ödenemez</translation>
    </message>
    <message>
        <source>Case %1</source>
        <translation>Vaka %1</translation>
    </message>
    <message>
        <source>Invoice %1</source>
        <translation>Fatura %1</translation>
    </message>
    <message>
        <source>%1 gets the webhook %2</source>
        <translation>%1 işyerine %2 webhook&apos;u gönderilir</translation>
    </message>
    <message>
        <source>%1 has no webhook for %2</source>
        <translation>%1 işyerinin %2 için webhook&apos;u yok</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>New case</source>
        <translation>Yeni vaka</translation>
    </message>
    <message>
        <source>There are too many records to list every change. Reservations, invoices, cases and webhooks follow each operation&apos;s outcome.</source>
        <translation>Kayıt sayısı çok olduğu için değişikliklerin tümü listelenemiyor. Blokeler, faturalar, vakalar ve webhook&apos;lar her işlemin sonucuna göre değişir.</translation>
    </message>
    <message>
        <source>Changes to invoices, cases, held money and webhooks cannot be listed now.</source>
        <translation>Fatura, vaka, tutulan para ve webhook değişiklikleri şu anda listelenemiyor.</translation>
    </message>
    <message>
        <source>File layout</source>
        <translation>Dosya düzeni</translation>
    </message>
    <message>
        <source>not confirmed</source>
        <translation>teyit edilmedi</translation>
    </message>
    <message>
        <source>confirmed</source>
        <translation>teyit edildi</translation>
    </message>
    <message>
        <source>Approval confirms this for later files too. %1</source>
        <translation>Onay, bunu sonraki dosyalar için de teyit eder. %1</translation>
    </message>
</context>
<context>
    <name>EngineTables</name>
    <message>
        <source>Running</source>
        <translation>Çalışıyor</translation>
    </message>
    <message>
        <source>Draining</source>
        <translation>Kapanıyor</translation>
    </message>
    <message>
        <source>No heartbeat</source>
        <translation>Sinyal yok</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Durdu</translation>
    </message>
    <message>
        <source>Checking</source>
        <translation>Kontrol ediliyor</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>Hazır</translation>
    </message>
    <message>
        <source>No database</source>
        <translation>Veritabanı yok</translation>
    </message>
    <message>
        <source>Commits lost</source>
        <translation>Veri kaybı</translation>
    </message>
    <message>
        <source>Not ready</source>
        <translation>Hazır değil</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>Erişilemiyor</translation>
    </message>
    <message>
        <source>Another process</source>
        <translation>Başka bir süreç</translation>
    </message>
    <message>
        <source>Port not exposed</source>
        <translation>Port dışa kapalı</translation>
    </message>
    <message>
        <source>Readiness</source>
        <translation>Hizmet durumu</translation>
    </message>
    <message>
        <source>Engine</source>
        <translation>Motor</translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation>Son sinyal</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Başlangıç</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Sürüm</translation>
    </message>
    <message>
        <source>Admin address</source>
        <translation>Yönetim adresi</translation>
    </message>
    <message>
        <source>Roles</source>
        <translation>Roller</translation>
    </message>
    <message>
        <source>Breaker</source>
        <translation>Devre</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Süre</translation>
    </message>
    <message>
        <source>In flight</source>
        <translation>İşlemde</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>Yanıt süresi</translation>
    </message>
    <message>
        <source>Login</source>
        <translation>Kullanıcı</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Uygulama</translation>
    </message>
    <message>
        <source>Lock wait</source>
        <translation>Kilit bekleme</translation>
    </message>
    <message>
        <source>Blocked by</source>
        <translation>Engelleyen</translation>
    </message>
    <message>
        <source>longest %1</source>
        <translation>en uzunu %1</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>Tablo</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>Veri</translation>
    </message>
    <message>
        <source>Growth</source>
        <translation>Artış</translation>
    </message>
    <message>
        <source>Indexes</source>
        <translation>İndeksler</translation>
    </message>
    <message>
        <source>%1 in total, %2 since %3</source>
        <translation>toplam %1, %3 sonrası %2</translation>
    </message>
    <message>
        <source>Closed</source>
        <translation>Normal</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Kesik</translation>
    </message>
    <message>
        <source>Half-open</source>
        <translation>Deneniyor</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
</context>
<context>
    <name>EntryList</name>
    <message numerus="yes">
        <source>%n accounts</source>
        <translation>
            <numerusform>%n hesap</numerusform>
        </translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zaman</translation>
    </message>
    <message>
        <source>Entry</source>
        <translation>Tür</translation>
    </message>
    <message>
        <source>Record</source>
        <translation>Kayıt</translation>
    </message>
    <message>
        <source>Invoice or reference</source>
        <translation>Fatura veya referans</translation>
    </message>
    <message>
        <source>Counterparty</source>
        <translation>Karşı hesap</translation>
    </message>
    <message>
        <source>Debit</source>
        <translation>Borç</translation>
    </message>
    <message>
        <source>Credit</source>
        <translation>Alacak</translation>
    </message>
    <message>
        <source>Balance</source>
        <translation>Bakiye</translation>
    </message>
</context>
<context>
    <name>EventLines</name>
    <message>
        <source>%1, %2 times</source>
        <translation>%1, %2 kez</translation>
    </message>
    <message>
        <source>Request with this key</source>
        <translation>Bu anahtarla istek</translation>
    </message>
    <message>
        <source>Refund</source>
        <translation>İade</translation>
    </message>
    <message>
        <source>Same key</source>
        <translation>Aynı anahtar</translation>
    </message>
    <message>
        <source>409 in progress</source>
        <translation>409 işleniyor</translation>
    </message>
    <message>
        <source>Same key, changed request</source>
        <translation>Aynı anahtar, değişmiş istek</translation>
    </message>
    <message>
        <source>422 other payload</source>
        <translation>422 farklı içerik</translation>
    </message>
    <message>
        <source>%1 replayed</source>
        <translation>%1 yeniden döndü</translation>
    </message>
    <message>
        <source>response replayed</source>
        <translation>yanıt yeniden döndü</translation>
    </message>
    <message>
        <source>Same invoice, another key</source>
        <translation>Aynı fatura, başka anahtar</translation>
    </message>
    <message>
        <source>409 invoice paid</source>
        <translation>409 fatura ödenmiş</translation>
    </message>
    <message>
        <source>Withdrawal</source>
        <translation>Para çekme</translation>
    </message>
    <message>
        <source>Charge</source>
        <translation>Tahsilat</translation>
    </message>
    <message>
        <source>no response</source>
        <translation>yanıt yok</translation>
    </message>
    <message>
        <source>connection closed, no response</source>
        <translation>bağlantı kapandı, yanıt yok</translation>
    </message>
    <message>
        <source>no response in %1</source>
        <translation>%1 içinde yanıt yok</translation>
    </message>
    <message>
        <source>charged</source>
        <translation>tahsil edildi</translation>
    </message>
    <message>
        <source>refunded</source>
        <translation>iade edildi</translation>
    </message>
    <message>
        <source>paid</source>
        <translation>ödendi</translation>
    </message>
    <message>
        <source>authorized</source>
        <translation>provizyonda</translation>
    </message>
    <message>
        <source>canceled</source>
        <translation>iptal edildi</translation>
    </message>
    <message>
        <source>waits for the customer</source>
        <translation>müşteri bekleniyor</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>saklama süresi doldu</translation>
    </message>
    <message>
        <source>not found</source>
        <translation>bulunamadı</translation>
    </message>
    <message>
        <source>returned</source>
        <translation>geri döndü</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>kabul edilmedi</translation>
    </message>
    <message>
        <source>not executed</source>
        <translation>işlenmedi</translation>
    </message>
    <message>
        <source>declined</source>
        <translation>reddedildi</translation>
    </message>
    <message>
        <source>no outcome</source>
        <translation>sonuç yok</translation>
    </message>
    <message>
        <source>Outcome taken from the provider&apos;s report: %1</source>
        <translation>Sonuç sağlayıcının bildiriminden alındı: %1</translation>
    </message>
    <message>
        <source>Status inquiry</source>
        <translation>Durum sorgusu</translation>
    </message>
    <message>
        <source>Webhook %1</source>
        <translation>Webhook %1</translation>
    </message>
    <message>
        <source>%1, attempt %2</source>
        <translation>%1, deneme %2</translation>
    </message>
    <message>
        <source>Webhook parked</source>
        <translation>Webhook askıya alındı</translation>
    </message>
    <message>
        <source>corrected</source>
        <translation>düzeltildi</translation>
    </message>
    <message>
        <source>posted once</source>
        <translation>bir kez kaydedildi</translation>
    </message>
    <message>
        <source>%1 reserved</source>
        <translation>bloke %1</translation>
    </message>
    <message>
        <source>reservation released</source>
        <translation>bloke çözüldü</translation>
    </message>
    <message>
        <source>reservation kept</source>
        <translation>bloke sürüyor</translation>
    </message>
    <message>
        <source>202 being checked</source>
        <translation>202 kontrol ediliyor</translation>
    </message>
    <message>
        <source>202 with the checkout page</source>
        <translation>202, ödeme sayfasıyla</translation>
    </message>
    <message>
        <source>%1, stored for retries</source>
        <translation>%1, yinelemeler için saklandı</translation>
    </message>
    <message>
        <source>response, no longer stored</source>
        <translation>yanıt, artık saklanmıyor</translation>
    </message>
    <message>
        <source>Same reference, another key</source>
        <translation>Aynı referans, başka anahtar</translation>
    </message>
    <message>
        <source>409 reference used</source>
        <translation>409 referans kullanılmış</translation>
    </message>
</context>
<context>
    <name>EvidenceFile</name>
    <message>
        <source>%1 is empty.</source>
        <translation>%1 boş.</translation>
    </message>
    <message>
        <source>%1 is larger than 10 MiB.</source>
        <translation>%1, 10 MiB sınırını aşıyor.</translation>
    </message>
    <message>
        <source>%1 is not a PDF, PNG or CSV file.</source>
        <translation>%1 bir PDF, PNG veya CSV dosyası değil.</translation>
    </message>
    <message>
        <source>Cannot read %1: %2</source>
        <translation>%1 okunamıyor: %2</translation>
    </message>
    <message>
        <source>The download does not match the attachment: its SHA-256 differs.</source>
        <translation>İndirilen dosya ekle aynı değil: SHA-256 değeri farklı.</translation>
    </message>
    <message>
        <source>Could not save the file.</source>
        <translation>Dosya kaydedilemedi.</translation>
    </message>
    <message>
        <source>Could not save the file: %1</source>
        <translation>Dosya kaydedilemedi: %1</translation>
    </message>
    <message>
        <source>Could not read the file: %1</source>
        <translation>Dosya okunamadı: %1</translation>
    </message>
    <message>
        <source>File not found.</source>
        <translation>Dosya bulunamadı.</translation>
    </message>
    <message>
        <source>No viewer is available: save the file</source>
        <translation>Görüntüleyici yok: dosyayı kaydedin</translation>
    </message>
</context>
<context>
    <name>ExplanationFacts</name>
    <message>
        <source>a direct debit</source>
        <translation>hesaptan tahsilat</translation>
    </message>
    <message>
        <source>the customer&apos;s bank transfer</source>
        <translation>müşterinin havalesi</translation>
    </message>
    <message>
        <source>approval of the customer&apos;s loan</source>
        <translation>müşterinin kredi onayı</translation>
    </message>
    <message>
        <source>a fraud review</source>
        <translation>sahtecilik incelemesi</translation>
    </message>
    <message>
        <source>the customer</source>
        <translation>müşteri</translation>
    </message>
    <message>
        <source>funds in the provider account</source>
        <translation>sağlayıcı hesabında bakiye</translation>
    </message>
    <message>
        <source>Waiting for</source>
        <translation>Beklenen</translation>
    </message>
    <message>
        <source>Overdue after</source>
        <translation>Gecikme sınırı</translation>
    </message>
    <message>
        <source>Last decline</source>
        <translation>Son ret</translation>
    </message>
    <message>
        <source>Error code</source>
        <translation>Hata kodu</translation>
    </message>
    <message>
        <source>The provider&apos;s message: %1</source>
        <translation>Sağlayıcının mesajı: %1</translation>
    </message>
    <message>
        <source>Provider request</source>
        <translation>Sağlayıcı isteği</translation>
    </message>
    <message>
        <source>Order number</source>
        <translation>Sipariş numarası</translation>
    </message>
    <message>
        <source>Authorization code</source>
        <translation>Provizyon kodu</translation>
    </message>
</context>
<context>
    <name>ExportDialog</name>
    <message>
        <source>Export: %1</source>
        <translation>Dışa aktarım: %1</translation>
    </message>
    <message>
        <source>Export complete. Rows: %1</source>
        <translation>Dışa aktarım tamamlandı. Satır sayısı: %1</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>Dışa aktar</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Kaydet</translation>
    </message>
    <message>
        <source>CSV with commas and decimal points (*.csv)</source>
        <translation>Virgülle ayrılmış CSV, ondalık nokta (*.csv)</translation>
    </message>
    <message>
        <source>CSV for Turkish Excel, with semicolons and decimal commas (*.csv)</source>
        <translation>Türkçe Excel için CSV, noktalı virgül ve ondalık virgül (*.csv)</translation>
    </message>
</context>
<context>
    <name>ExportJob</name>
    <message>
        <source>Currency</source>
        <translation>Para birimi</translation>
    </message>
    <message>
        <source>A PDF can have at most %1 rows. Select a shorter period, or save as CSV.</source>
        <translation>PDF en fazla %1 satır içerebilir. Dönemi kısaltın veya CSV olarak kaydedin.</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>Filtre</translation>
    </message>
    <message>
        <source>Exported by</source>
        <translation>Oluşturan</translation>
    </message>
    <message>
        <source>Exported at</source>
        <translation>Oluşturma zamanı</translation>
    </message>
</context>
<context>
    <name>Figures</name>
    <message>
        <source>+%1 more</source>
        <comment>currencies</comment>
        <translation>+%1 daha</translation>
    </message>
</context>
<context>
    <name>FileRows</name>
    <message>
        <source>Line</source>
        <translation>Satır</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Tür</translation>
    </message>
    <message>
        <source>Matched by</source>
        <translation>Eşleşme</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>Referans</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Fark</translation>
    </message>
    <message>
        <source>Case type</source>
        <translation>Vaka türü</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Neden</translation>
    </message>
    <message>
        <source>Original text</source>
        <translation>Dosyadaki metin</translation>
    </message>
</context>
<context>
    <name>FileWords</name>
    <message numerus="yes">
        <source>cases: %1</source>
        <comment>of which kind</comment>
        <translation>
            <numerusform>vaka: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Açık</translation>
    </message>
    <message>
        <source>charge</source>
        <translation>tahsilat</translation>
    </message>
    <message>
        <source>refund</source>
        <translation>iade</translation>
    </message>
    <message>
        <source>chargeback</source>
        <translation>ters ibraz</translation>
    </message>
    <message>
        <source>fee</source>
        <translation>komisyon</translation>
    </message>
    <message>
        <source>tax</source>
        <translation>vergi</translation>
    </message>
    <message>
        <source>adjustment</source>
        <translation>düzeltme</translation>
    </message>
    <message>
        <source>reserve</source>
        <translation>teminat</translation>
    </message>
    <message>
        <source>conversion</source>
        <translation>döviz çevrimi</translation>
    </message>
    <message>
        <source>payout</source>
        <translation>hakediş</translation>
    </message>
    <message>
        <source>bank entry</source>
        <translation>hesap hareketi</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>Satır %1: %2</translation>
    </message>
    <message numerus="yes">
        <source>%n lines</source>
        <translation>
            <numerusform>%n satır</numerusform>
        </translation>
    </message>
    <message>
        <source>fee %1, net %2</source>
        <translation>komisyon %1, net %2</translation>
    </message>
    <message>
        <source>by %1</source>
        <comment>a rule</comment>
        <translation>eşleşme: %1</translation>
    </message>
    <message>
        <source>Profile</source>
        <translation>Profil</translation>
    </message>
    <message>
        <source>Separator</source>
        <translation>Ayırıcı</translation>
    </message>
    <message>
        <source>tab</source>
        <translation>sekme</translation>
    </message>
    <message>
        <source>Imported</source>
        <translation>İçe aktarma</translation>
    </message>
    <message>
        <source>%1 by %2</source>
        <comment>when, by whom</comment>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>SHA-256</source>
        <translation>SHA-256</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>referans</translation>
    </message>
    <message>
        <source>invoice</source>
        <translation>fatura</translation>
    </message>
    <message>
        <source>acquirer</source>
        <translation>üye banka</translation>
    </message>
    <message>
        <source>instalment</source>
        <translation>taksit</translation>
    </message>
    <message>
        <source>captures</source>
        <translation>kısmi tahsilat</translation>
    </message>
    <message>
        <source>rounding</source>
        <translation>yuvarlama</translation>
    </message>
    <message numerus="yes">
        <source>Unknown payments are completed</source>
        <translation>
            <numerusform>belirsiz ödeme tamamlanacak</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Unknown payments fail as not charged</source>
        <translation>
            <numerusform>belirsiz ödeme başarısız sayılacak</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Unknown refunds are completed</source>
        <translation>
            <numerusform>belirsiz iade tamamlanacak</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>deferred: a call is still in flight</source>
        <translation>
            <numerusform>ertelenecek: süren bir çağrı var</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>get a status inquiry first</source>
        <translation>
            <numerusform>önce sağlayıcıdan sorgulanacak</numerusform>
        </translation>
    </message>
    <message>
        <source>Validated</source>
        <translation>Doğrulandı</translation>
    </message>
    <message>
        <source>Validated, rounded</source>
        <translation>Doğrulandı (yuvarlama)</translation>
    </message>
    <message>
        <source>No totals</source>
        <translation>Toplam yok</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Doğrulanamadı</translation>
    </message>
    <message>
        <source>Control totals match.</source>
        <translation>Kontrol toplamları tutuyor.</translation>
    </message>
    <message>
        <source>Control totals match, except for the provider&apos;s rounding.</source>
        <translation>Kontrol toplamları, sağlayıcının yuvarlama farkı dışında tutuyor.</translation>
    </message>
    <message>
        <source>The file has no control totals to check.</source>
        <translation>Dosyada kontrol toplamı yok.</translation>
    </message>
    <message>
        <source>The file failed validation. None of its lines are imported.</source>
        <translation>Dosya doğrulamadan geçmedi. Hiçbir satırı işleme alınmaz.</translation>
    </message>
    <message>
        <source>The file has no end marker, so a missing payment is not treated as not charged.</source>
        <translation>Dosyada bitiş kaydı olmadığından, yer almayan ödemeler tahsil edilmedi sayılmaz.</translation>
    </message>
    <message>
        <source>However, it lists no payment of this provider and omits many Unknown ones. It may be another provider&apos;s file, so approval is required.</source>
        <translation>Ancak dosyada bu sağlayıcıya ait ödeme yok ve birçok belirsiz ödeme yer almıyor. Başka bir sağlayıcıya ait olabileceğinden onay gerekiyor.</translation>
    </message>
    <message>
        <source>Quarantined</source>
        <translation>Karantinada</translation>
    </message>
    <message>
        <source>Withdrawn</source>
        <translation>Geri çekildi</translation>
    </message>
    <message>
        <source>On hold</source>
        <translation>Bekletiliyor</translation>
    </message>
    <message>
        <source>Reconciled</source>
        <translation>Mutabık</translation>
    </message>
    <message>
        <source>uploaded</source>
        <translation>manuel yükleme</translation>
    </message>
    <message>
        <source>watched folder</source>
        <translation>izlenen klasör</translation>
    </message>
    <message>
        <source>provider download</source>
        <translation>sağlayıcıdan indirme</translation>
    </message>
    <message>
        <source>command line</source>
        <translation>komut satırı</translation>
    </message>
    <message>
        <source>capture reversal</source>
        <translation>kısmi tahsilat iptali</translation>
    </message>
    <message>
        <source>refund reversal</source>
        <translation>iade iptali</translation>
    </message>
    <message>
        <source>void</source>
        <translation>iptal</translation>
    </message>
    <message>
        <source>chargeback reversal</source>
        <translation>ters ibraz iptali</translation>
    </message>
    <message>
        <source>manual</source>
        <translation>manuel</translation>
    </message>
    <message>
        <source>payment ID or provider reference</source>
        <translation>ödeme kimliği veya sağlayıcı referansı</translation>
    </message>
    <message>
        <source>refund reference</source>
        <translation>iade referansı</translation>
    </message>
    <message>
        <source>merchant reference</source>
        <translation>işyeri referansı</translation>
    </message>
    <message>
        <source>acquirer reference</source>
        <translation>üye banka referansı</translation>
    </message>
    <message>
        <source>instalment number</source>
        <translation>taksit sırası</translation>
    </message>
    <message>
        <source>partial capture</source>
        <translation>kısmi tahsilat toplamı</translation>
    </message>
    <message>
        <source>amount within rounding</source>
        <translation>yuvarlama farkıyla tutar</translation>
    </message>
    <message>
        <source>manual match</source>
        <translation>manuel eşleştirme</translation>
    </message>
    <message>
        <source>Pending</source>
        <translation>Bekliyor</translation>
    </message>
    <message>
        <source>incomplete period</source>
        <translation>eksik dönem</translation>
    </message>
    <message>
        <source>Encoding</source>
        <translation>Karakter kodlaması</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Kaynak</translation>
    </message>
    <message>
        <source>Period</source>
        <translation>Dönem</translation>
    </message>
    <message>
        <source>credit</source>
        <translation>alacak</translation>
    </message>
    <message>
        <source>consistent</source>
        <translation>tutarlı</translation>
    </message>
    <message>
        <source>Voided</source>
        <translation>İptal edildi</translation>
    </message>
    <message>
        <source>withdrawals marked as paid</source>
        <translation>para çekme ödendi olarak işaretlenir</translation>
    </message>
    <message>
        <source>withdrawals marked as returned</source>
        <translation>para çekme geri döndü olarak işaretlenir</translation>
    </message>
    <message>
        <source>withdrawal</source>
        <translation>para çekme</translation>
    </message>
    <message>
        <source>returned withdrawal</source>
        <translation>geri dönen para çekme</translation>
    </message>
    <message>
        <source>posted to other systems</source>
        <translation>diğer sistemlere kaydedilir</translation>
    </message>
</context>
<context>
    <name>FilterFields</name>
    <message>
        <source>Created</source>
        <translation>Oluşturma</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>Para birimi</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Assignee</source>
        <translation>Sorumlu</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>Hesap</translation>
    </message>
</context>
<context>
    <name>FilterReader</name>
    <message>
        <source>A quotation mark is not closed.</source>
        <translation>Bir tırnak işareti kapatılmamış.</translation>
    </message>
    <message>
        <source>“%1” needs a value.</source>
        <translation>“%1” için bir değer gerekli.</translation>
    </message>
    <message>
        <source>“%1” is not a field.</source>
        <translation>“%1” geçerli bir alan değil.</translation>
    </message>
    <message>
        <source>“%1” is not a currency. Use a code such as TRY.</source>
        <translation>“%1” bir para birimi değil. TRY gibi bir kod kullanın.</translation>
    </message>
    <message>
        <source>“%1” is not a complete ID.</source>
        <translation>“%1” tam bir kimlik değil.</translation>
    </message>
    <message>
        <source>“%1” is not a value of this field. Use one of: %2.</source>
        <translation>“%1” bu alanın değerlerinden biri değil. Şunlardan birini kullanın: %2.</translation>
    </message>
    <message>
        <source>“%1” is not a value of this field.</source>
        <translation>“%1” bu alanın değerlerinden biri değil.</translation>
    </message>
    <message>
        <source>“%1” is not a valid amount. Use the format %2.</source>
        <translation>“%1” geçerli bir tutar değil. %2 biçiminde girin.</translation>
    </message>
    <message>
        <source>“%1” is not an account number. Use 101 or 101..199.</source>
        <translation>“%1” geçerli bir hesap numarası değil. Örnek: 101 veya 101..199.</translation>
    </message>
    <message>
        <source>“%1” ends before it begins.</source>
        <translation>“%1” aralığının sonu başından önce.</translation>
    </message>
    <message>
        <source>The start date cannot be after the end date.</source>
        <translation>Başlangıç tarihi bitiş tarihinden sonra olamaz.</translation>
    </message>
    <message>
        <source>“%1” is not a field. Use one of: %2.</source>
        <translation>“%1” geçerli bir alan değil. Şunlardan birini kullanın: %2.</translation>
    </message>
    <message>
        <source>“%1” repeats an earlier filter term.</source>
        <translation>“%1” filtredeki başka bir koşulu tekrarlıyor.</translation>
    </message>
    <message>
        <source>“%1” is not a valid date. Use today, yesterday, 2026-03-05 or 2026-03-05T14:30.</source>
        <translation>“%1” geçerli bir tarih değil. bugün, dün, 2026-03-05 veya 2026-03-05T14:30 yazın.</translation>
    </message>
    <message>
        <source>Did you mean %1?</source>
        <translation>%1 mi demek istediniz?</translation>
    </message>
    <message>
        <source>(character %1)</source>
        <translation>(karakter %1)</translation>
    </message>
</context>
<context>
    <name>HandoverSource</name>
    <message>
        <source>Note</source>
        <translation>Not</translation>
    </message>
    <message>
        <source>Cleared</source>
        <translation>Sona erdi</translation>
    </message>
    <message>
        <source>Active</source>
        <translation>Aktif</translation>
    </message>
    <message>
        <source>Open</source>
        <comment>a status</comment>
        <translation>Açık</translation>
    </message>
    <message>
        <source>Won</source>
        <translation>Kazanıldı</translation>
    </message>
    <message>
        <source>Lost</source>
        <translation>Kaybedildi</translation>
    </message>
    <message>
        <source>Closed</source>
        <comment>a status</comment>
        <translation>Kapandı</translation>
    </message>
    <message>
        <source>Payment of invoice %1</source>
        <translation>%1 numaralı faturanın ödemesi</translation>
    </message>
    <message>
        <source>Case %1</source>
        <translation>Vaka %1</translation>
    </message>
    <message>
        <source>Request: %1</source>
        <translation>Talep: %1</translation>
    </message>
    <message>
        <source>Alarm: %1</source>
        <translation>Alarm: %1</translation>
    </message>
    <message>
        <source>Handover</source>
        <translation>Devir</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Item</source>
        <translation>Kayıt</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Opened at</source>
        <translation>Açılış</translation>
    </message>
    <message>
        <source>Closed at</source>
        <translation>Kapanış</translation>
    </message>
    <message>
        <source>Operator</source>
        <translation>Operatör</translation>
    </message>
    <message>
        <source>Hidden for your role.</source>
        <translation>Görüntüleme yetkiniz yok.</translation>
    </message>
    <message>
        <source>Opened</source>
        <translation>Açılan</translation>
    </message>
    <message>
        <source>Closed</source>
        <translation>Kapanan</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>Notlar</translation>
    </message>
</context>
<context>
    <name>HistorySteps</name>
    <message>
        <source>%1: %2</source>
        <comment>what happened: the state it led to</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1, %2 times</source>
        <translation>%1, %2 kez</translation>
    </message>
</context>
<context>
    <name>ImportJob</name>
    <message>
        <source>import %1</source>
        <comment>a file</comment>
        <translation>içe aktarma (%1)</translation>
    </message>
    <message>
        <source>preview %1</source>
        <comment>a file</comment>
        <translation>önizleme (%1)</translation>
    </message>
    <message>
        <source>cancel the import of %1</source>
        <comment>a file</comment>
        <translation>aktarımı iptal etme (%1)</translation>
    </message>
    <message>
        <source>discard the upload %1</source>
        <comment>a file</comment>
        <translation>yüklemeyi silme (%1)</translation>
    </message>
    <message>
        <source>Waiting for an engine</source>
        <translation>Motor bekleniyor</translation>
    </message>
    <message>
        <source>Queued since %1: no running engine has the reconcile role</source>
        <translation>Sıraya alındı (%1), ancak reconcile rolünde çalışan motor yok</translation>
    </message>
    <message>
        <source>Validating the file</source>
        <translation>Dosya doğrulanıyor</translation>
    </message>
    <message>
        <source>Importing lines</source>
        <translation>Satırlar aktarılıyor</translation>
    </message>
    <message>
        <source>Matching lines to payments</source>
        <translation>Satırlar ödemelerle eşleştiriliyor</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>Başlatılıyor</translation>
    </message>
</context>
<context>
    <name>InboxItems</name>
    <message>
        <source>Payment</source>
        <translation>Ödeme</translation>
    </message>
    <message>
        <source>Refund</source>
        <translation>İade</translation>
    </message>
    <message>
        <source>Withdrawal</source>
        <translation>Para çekme</translation>
    </message>
    <message>
        <source>Dispute</source>
        <translation>İtiraz</translation>
    </message>
    <message>
        <source>Case</source>
        <translation>Vaka</translation>
    </message>
    <message>
        <source>Approval</source>
        <translation>Onay</translation>
    </message>
    <message>
        <source>Payout</source>
        <translation>Hakediş</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Dosya</translation>
    </message>
    <message>
        <source>Suggestion</source>
        <translation>Öneri</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Mesaj</translation>
    </message>
    <message>
        <source>Failed refund</source>
        <translation>Başarısız iade</translation>
    </message>
    <message>
        <source>From support</source>
        <translation>Destekten</translation>
    </message>
    <message>
        <source>File layout</source>
        <translation>Dosya düzeni</translation>
    </message>
</context>
<context>
    <name>InsightBreakdown</name>
    <message>
        <source>Name</source>
        <translation>Ad</translation>
    </message>
    <message>
        <source>This period</source>
        <translation>Bu dönem</translation>
    </message>
    <message>
        <source>Period before</source>
        <translation>Önceki dönem</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Değişim</translation>
    </message>
    <message>
        <source>Payments</source>
        <translation>Ödemeler</translation>
    </message>
    <message>
        <source>Out of</source>
        <translation>Toplam</translation>
    </message>
    <message>
        <source>Not charged: %1</source>
        <comment>its source</comment>
        <translation>Tahsil edilmedi: %1</translation>
    </message>
</context>
<context>
    <name>InsightExport</name>
    <message>
        <source>Refunded amount</source>
        <translation>İade tutarı</translation>
    </message>
    <message>
        <source>Payments</source>
        <translation>Ödemeler</translation>
    </message>
    <message>
        <source>Completed</source>
        <translation>Tamamlanan</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Başarısız</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Belirsiz</translation>
    </message>
    <message>
        <source>Refunded</source>
        <translation>İade edilen</translation>
    </message>
    <message>
        <source>Disputed</source>
        <translation>İtiraz edilen</translation>
    </message>
    <message>
        <source>Ended checkouts</source>
        <translation>Sonuçlanan ödeme sayfaları</translation>
    </message>
    <message>
        <source>Paid checkouts</source>
        <translation>Ödenen ödeme sayfaları</translation>
    </message>
    <message>
        <source>Provider responses</source>
        <translation>Sağlayıcı yanıtları</translation>
    </message>
    <message>
        <source>Responses over 1 s</source>
        <translation>1 sn&apos;yi aşan yanıtlar</translation>
    </message>
    <message>
        <source>Code</source>
        <translation>Kod</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Neden</translation>
    </message>
    <message>
        <source>Insights</source>
        <translation>Analizler</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>Filtre</translation>
    </message>
    <message>
        <source>Incomplete before</source>
        <translation>Şu tarihten öncesi eksik</translation>
    </message>
    <message>
        <source>This period</source>
        <translation>Bu dönem</translation>
    </message>
    <message>
        <source>Period before</source>
        <translation>Önceki dönem</translation>
    </message>
    <message>
        <source>Period</source>
        <translation>Dönem</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Başlangıç</translation>
    </message>
    <message>
        <source>Until</source>
        <translation>Bitiş</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
</context>
<context>
    <name>InsightFigures</name>
    <message>
        <source>Volume</source>
        <translation>Hacim</translation>
    </message>
    <message>
        <source>Success rate</source>
        <translation>Başarı oranı</translation>
    </message>
    <message>
        <source>Provider latency</source>
        <translation>Sağlayıcı gecikmesi</translation>
    </message>
    <message>
        <source>Checkout completion</source>
        <translation>Ödeme sayfası başarısı</translation>
    </message>
    <message>
        <source>Refund rate</source>
        <translation>İade oranı</translation>
    </message>
    <message>
        <source>Dispute rate</source>
        <translation>İtiraz oranı</translation>
    </message>
    <message>
        <source>Failure rate</source>
        <translation>Başarısızlık oranı</translation>
    </message>
    <message>
        <source>Unknown rate</source>
        <translation>Belirsiz oranı</translation>
    </message>
    <message>
        <source>Slow responses</source>
        <translation>Yavaş yanıtlar</translation>
    </message>
    <message>
        <source>The amount charged for Completed payments, before refunds.</source>
        <translation>Tamamlanan ödemelerde tahsil edilen tutar; iadeler düşülmez.</translation>
    </message>
    <message>
        <source>Completed out of Completed and Failed. Unknown payments count as neither.</source>
        <translation>Tamamlananların, tamamlanan ve başarısızlara oranı. Belirsiz ödemeler sayılmaz.</translation>
    </message>
    <message>
        <source>The mean time to the provider&apos;s response. Timeouts are not included.</source>
        <translation>Sağlayıcının ortalama yanıt süresi. Zaman aşımları dahil değildir.</translation>
    </message>
    <message>
        <source>Paid checkouts out of all that have ended.</source>
        <translation>Ödenen sayfaların, sonuçlanan tüm ödeme sayfalarına oranı.</translation>
    </message>
    <message>
        <source>Payments with a full or partial refund, out of Completed.</source>
        <translation>Tam veya kısmi iadesi olan ödemelerin tamamlananlara oranı.</translation>
    </message>
    <message>
        <source>Payments with a dispute, out of Completed.</source>
        <translation>İtiraz edilen ödemelerin tamamlananlara oranı.</translation>
    </message>
    <message>
        <source>Failed out of Completed and Failed. Unknown payments count as neither.</source>
        <translation>Başarısızların, tamamlanan ve başarısızlara oranı. Belirsiz ödemeler sayılmaz.</translation>
    </message>
    <message>
        <source>Payments that are still Unknown, out of all.</source>
        <translation>Hâlâ belirsiz olan ödemelerin tüm ödemelere oranı.</translation>
    </message>
    <message>
        <source>Provider responses that took more than a second, out of all.</source>
        <translation>Bir saniyeden uzun süren sağlayıcı yanıtlarının tüm yanıtlara oranı.</translation>
    </message>
    <message>
        <source>pp</source>
        <comment>percentage points</comment>
        <translation>puan</translation>
    </message>
</context>
<context>
    <name>JournalFields</name>
    <message>
        <source>Voucher number</source>
        <translation>Fiş numarası</translation>
    </message>
    <message>
        <source>Required</source>
        <translation>Zorunlu</translation>
    </message>
    <message>
        <source>Date</source>
        <translation>Tarih</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>Para birimi</translation>
    </message>
    <message>
        <source>Add line</source>
        <translation>Satır ekle</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>Hesap</translation>
    </message>
    <message>
        <source>Debit</source>
        <translation>Borç</translation>
    </message>
    <message>
        <source>Credit</source>
        <translation>Alacak</translation>
    </message>
    <message>
        <source>Enter a date such as 2026-03-05.</source>
        <translation>2026-03-05 gibi bir tarih girin.</translation>
    </message>
    <message>
        <source>Line %1: enter a debit or a credit, such as %2.</source>
        <translation>Satır %1: %2 gibi bir borç veya alacak tutarı girin.</translation>
    </message>
    <message>
        <source>Type a code, a number or a name, and select the account.</source>
        <translation>Kod, numara veya ad yazıp hesabı seçin.</translation>
    </message>
    <message>
        <source>Line %1: select an account from the list.</source>
        <translation>Satır %1: listeden bir hesap seçin.</translation>
    </message>
</context>
<context>
    <name>MappingLabels</name>
    <message>
        <source>Ignore</source>
        <translation>Yok say</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Debit (money out)</source>
        <translation>Borç (çıkan)</translation>
    </message>
    <message>
        <source>Credit (money in)</source>
        <translation>Alacak (giren)</translation>
    </message>
    <message>
        <source>Fee</source>
        <translation>Komisyon</translation>
    </message>
    <message>
        <source>Net amount</source>
        <translation>Net tutar</translation>
    </message>
    <message>
        <source>Running balance</source>
        <translation>Bakiye</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>Para birimi</translation>
    </message>
    <message>
        <source>Transaction type</source>
        <translation>İşlem türü</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Debit/credit mark</source>
        <translation>Borç/alacak işareti</translation>
    </message>
    <message>
        <source>Transaction date</source>
        <translation>İşlem tarihi</translation>
    </message>
    <message>
        <source>Time of day</source>
        <translation>İşlem saati</translation>
    </message>
    <message>
        <source>Booking date</source>
        <translation>Kayıt tarihi</translation>
    </message>
    <message>
        <source>Value date</source>
        <translation>Valör tarihi</translation>
    </message>
    <message>
        <source>Order number</source>
        <translation>Sipariş no</translation>
    </message>
    <message>
        <source>Provider reference</source>
        <translation>Sağlayıcı referansı</translation>
    </message>
    <message>
        <source>Bank reference</source>
        <translation>Banka referansı</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Açıklama</translation>
    </message>
    <message>
        <source>Original charge reference</source>
        <translation>Asıl işlemin referansı</translation>
    </message>
    <message>
        <source>Refund or line reference</source>
        <translation>İade ya da satır referansı</translation>
    </message>
    <message>
        <source>Payout reference</source>
        <translation>Hakediş referansı</translation>
    </message>
    <message>
        <source>Authorization code</source>
        <translation>Provizyon kodu</translation>
    </message>
    <message>
        <source>RRN</source>
        <translation>RRN</translation>
    </message>
    <message>
        <source>ARN</source>
        <translation>ARN</translation>
    </message>
    <message>
        <source>Terminal</source>
        <translation>Terminal</translation>
    </message>
    <message>
        <source>Merchant or account number</source>
        <translation>İşyeri veya hesap no</translation>
    </message>
    <message>
        <source>Card number</source>
        <translation>Kart no</translation>
    </message>
    <message>
        <source>Instalment number</source>
        <translation>Taksit sırası</translation>
    </message>
    <message>
        <source>Instalment count</source>
        <translation>Taksit sayısı</translation>
    </message>
    <message>
        <source>Customer&apos;s amount</source>
        <translation>Müşterinin ödediği tutar</translation>
    </message>
    <message>
        <source>Customer&apos;s currency</source>
        <translation>Müşterinin para birimi</translation>
    </message>
    <message>
        <source>Net debit</source>
        <translation>Net borç</translation>
    </message>
    <message>
        <source>Net credit</source>
        <translation>Net alacak</translation>
    </message>
    <message>
        <source>Net currency</source>
        <translation>Net tutarın para birimi</translation>
    </message>
    <message>
        <source>Fee currency</source>
        <translation>Komisyonun para birimi</translation>
    </message>
    <message>
        <source>Fee debit/credit mark</source>
        <translation>Komisyonun borç/alacak işareti</translation>
    </message>
    <message>
        <source>Payout total</source>
        <translation>Hakediş toplamı</translation>
    </message>
    <message>
        <source>Payout date</source>
        <translation>Hesaba geçiş tarihi</translation>
    </message>
    <message>
        <source>Payout trace ID</source>
        <translation>Aktarım takip numarası</translation>
    </message>
    <message>
        <source>Reserve withheld</source>
        <translation>Bloke tutarı</translation>
    </message>
    <message>
        <source>Reserve release date</source>
        <translation>Bloke çözülme tarihi</translation>
    </message>
    <message>
        <source>Other deduction</source>
        <translation>Diğer kesinti</translation>
    </message>
    <message>
        <source>Remarks</source>
        <translation>Notlar</translation>
    </message>
    <message>
        <source>Time zone</source>
        <translation>Saat dilimi</translation>
    </message>
    <message>
        <source>Completed: import</source>
        <translation>Başarılı: içe aktar</translation>
    </message>
    <message>
        <source>Pending: provisional</source>
        <translation>Bekliyor: geçici</translation>
    </message>
    <message>
        <source>Failed: skip</source>
        <translation>Başarısız: atla</translation>
    </message>
    <message>
        <source>Charge</source>
        <translation>Tahsilat</translation>
    </message>
    <message>
        <source>Refund</source>
        <translation>İade</translation>
    </message>
    <message>
        <source>Void</source>
        <translation>İptal</translation>
    </message>
    <message>
        <source>Chargeback</source>
        <translation>Ters ibraz</translation>
    </message>
    <message>
        <source>Payout</source>
        <translation>Hakediş</translation>
    </message>
    <message>
        <source>Refund reversal</source>
        <translation>İade iptali</translation>
    </message>
    <message>
        <source>Chargeback reversal</source>
        <translation>Ters ibraz iptali</translation>
    </message>
    <message>
        <source>Capture reversal</source>
        <translation>Kısmi tahsilat iptali</translation>
    </message>
    <message>
        <source>Tax</source>
        <translation>Vergi</translation>
    </message>
    <message>
        <source>Adjustment</source>
        <translation>Düzeltme</translation>
    </message>
    <message>
        <source>Reserve</source>
        <translation>Teminat</translation>
    </message>
    <message>
        <source>Currency conversion</source>
        <translation>Döviz çevrimi</translation>
    </message>
    <message>
        <source>Bank entry</source>
        <translation>Hesap hareketi</translation>
    </message>
    <message>
        <source>Title: check each time</source>
        <translation>Başlık: hep kontrol et</translation>
    </message>
    <message>
        <source>States the currency</source>
        <translation>Para birimini belirtir</translation>
    </message>
    <message>
        <source>Total: check</source>
        <translation>Toplam: kontrol et</translation>
    </message>
    <message>
        <source>Balance: check</source>
        <translation>Bakiye: kontrol et</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>Atla</translation>
    </message>
    <message>
        <source>Transaction</source>
        <translation>İşlem</translation>
    </message>
    <message>
        <source>Provider settlement</source>
        <translation>Sağlayıcı hesap dökümü</translation>
    </message>
    <message>
        <source>All provider transactions</source>
        <translation>Sağlayıcının tüm işlemleri</translation>
    </message>
    <message>
        <source>Bank account statement</source>
        <translation>Banka hesap ekstresi</translation>
    </message>
    <message>
        <source>Minus sign in the amount</source>
        <translation>Tutardaki eksi işareti</translation>
    </message>
    <message>
        <source>By transaction type</source>
        <translation>İşlem türüne göre</translation>
    </message>
    <message>
        <source>By debit/credit mark</source>
        <translation>Borç/alacak işaretine göre</translation>
    </message>
    <message>
        <source>Debit and credit columns</source>
        <translation>Borç ve alacak sütunları</translation>
    </message>
    <message>
        <source>Comma: 1.234,56</source>
        <translation>Virgül: 1.234,56</translation>
    </message>
    <message>
        <source>Point: 1,234.56</source>
        <translation>Nokta: 1,234.56</translation>
    </message>
    <message>
        <source>Day first: 31/12/2026</source>
        <translation>Önce gün: 31/12/2026</translation>
    </message>
    <message>
        <source>Month first: 12/31/2026</source>
        <translation>Önce ay: 12/31/2026</translation>
    </message>
    <message>
        <source>Year first: 2026-12-31</source>
        <translation>Önce yıl: 2026-12-31</translation>
    </message>
    <message>
        <source>(empty)</source>
        <translation>(boş)</translation>
    </message>
    <message>
        <source>A cost is positive</source>
        <translation>Kesinti pozitif yazılır</translation>
    </message>
    <message>
        <source>A cost is negative</source>
        <translation>Kesinti negatif yazılır</translation>
    </message>
    <message>
        <source>None: 123456 is 1,234.56</source>
        <translation>Yok: 123456 = 1.234,56</translation>
    </message>
    <message>
        <source>Operation ID</source>
        <translation>İşlem kimliği</translation>
    </message>
    <message>
        <source>End-to-end ID</source>
        <translation>Uçtan uca kimlik</translation>
    </message>
    <message>
        <source>Withdrawal</source>
        <translation>Para çekme</translation>
    </message>
    <message>
        <source>Returned withdrawal</source>
        <translation>Geri dönen para çekme</translation>
    </message>
    <message>
        <source>Other text</source>
        <translation>Diğer metin</translation>
    </message>
</context>
<context>
    <name>MappingRules</name>
    <message>
        <source>Column “%1” may change what a row means. Choose its role, or ignore it.</source>
        <translation>“%1” sütunu satırın anlamını değiştirebilir. Rolünü seçin ya da yok sayın.</translation>
    </message>
    <message>
        <source>Column “%1” has the same role as another column. Change one of them.</source>
        <translation>“%1” sütununun rolü başka bir sütunla aynı. Birini değiştirin.</translation>
    </message>
    <message>
        <source>Column “%1” has too many different values for this role.</source>
        <translation>“%1” sütununda bu rol için çok fazla farklı değer var.</translation>
    </message>
    <message>
        <source>Column “%1” has no dates in a supported format. Month names cannot be read.</source>
        <translation>“%1” sütununda desteklenen biçimde tarih yok. Ay adları okunamaz.</translation>
    </message>
    <message>
        <source>Choose either an amount column, or debit and credit columns.</source>
        <translation>Bir tutar sütunu ya da borç ve alacak sütunları seçin.</translation>
    </message>
    <message>
        <source>Choose a date column.</source>
        <translation>Bir tarih sütunu seçin.</translation>
    </message>
    <message>
        <source>Choose what “%1” means in column “%2”.</source>
        <translation>“%2” sütunundaki “%1” değerinin anlamını seçin.</translation>
    </message>
    <message>
        <source>“%1” in column “%2” must mean the same as in the other column.</source>
        <translation>“%2” sütunundaki “%1” değeri diğer sütundakiyle aynı anlamda olmalı.</translation>
    </message>
    <message>
        <source>Choose how to read the row “%1”.</source>
        <translation>“%1” satırının nasıl okunacağını seçin.</translation>
    </message>
    <message>
        <source>The amounts use both decimal marks. Choose one.</source>
        <translation>Tutarlarda iki ondalık ayırıcı da kullanılmış. Birini seçin.</translation>
    </message>
    <message>
        <source>The dates do not show whether the day or the month comes first. Choose one.</source>
        <translation>Tarihlerden günün mü ayın mı önce geldiği anlaşılmıyor. Birini seçin.</translation>
    </message>
    <message>
        <source>This sign rule does not fit the chosen columns.</source>
        <translation>Bu işaret kuralı seçilen sütunlara uymuyor.</translation>
    </message>
    <message>
        <source>This sign rule does not use the debit/credit column. Ignore that column.</source>
        <translation>Bu işaret kuralı borç/alacak sütununu kullanmaz. O sütunu yok sayın.</translation>
    </message>
    <message>
        <source>The file does not state one currency. Choose it.</source>
        <translation>Dosyada tek bir para birimi belirtilmemiş. Para birimini seçin.</translation>
    </message>
    <message>
        <source>This row holds data. Choose the row with the column names, or add one to the file.</source>
        <translation>Bu satır veri içeriyor. Sütun adlarının olduğu satırı seçin ya da dosyaya ekleyin.</translation>
    </message>
    <message>
        <source>The amounts fit more than one format. Choose one.</source>
        <translation>Tutarlar birden çok biçime uyuyor. Birini seçin.</translation>
    </message>
    <message>
        <source>Choose whether a provider or a bank wrote this file.</source>
        <translation>Dosyanın sağlayıcıdan mı bankadan mı geldiğini seçin.</translation>
    </message>
    <message>
        <source>Choose what the difference between amount and net amount is.</source>
        <translation>Tutar ile net tutar arasındaki farkın ne olduğunu seçin.</translation>
    </message>
</context>
<context>
    <name>MessageActions</name>
    <message>
        <source>retry messages (%1)</source>
        <translation>mesajları yeniden deneme (%1)</translation>
    </message>
    <message>
        <source>discard messages (%1)</source>
        <translation>mesajları silme (%1)</translation>
    </message>
    <message>
        <source>Messages queued for retry: %1.</source>
        <translation>%1 mesaj yeniden denenmek üzere sıraya alındı.</translation>
    </message>
    <message>
        <source>Messages discarded: %1.</source>
        <translation>%1 mesaj silindi.</translation>
    </message>
    <message>
        <source>Skipped: %1 (no longer parked).</source>
        <translation>%1 mesaj atlandı (artık askıda değil).</translation>
    </message>
    <message>
        <source>Skipped: %1 (already due, busy or gone).</source>
        <translation>%1 mesaj atlandı (zaten sırada, kullanımda veya artık yok).</translation>
    </message>
</context>
<context>
    <name>MessageFilter</name>
    <message>
        <source>Stage</source>
        <translation>Aşama</translation>
    </message>
    <message>
        <source>Outbox</source>
        <translation>Giden kutusu</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>Kuyruk</translation>
    </message>
    <message>
        <source>Webhook</source>
        <translation>Webhook</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Tür</translation>
    </message>
    <message>
        <source>Payment ID</source>
        <translation>Ödeme kimliği</translation>
    </message>
    <message>
        <source>Webhooks</source>
        <translation>Webhook&apos;lar</translation>
    </message>
    <message>
        <source>Webhooks of completed payments</source>
        <translation>Tamamlanan ödemelerin webhook&apos;ları</translation>
    </message>
    <message>
        <source>Payment requests in the queue</source>
        <translation>Kuyruktaki ödeme istekleri</translation>
    </message>
    <message>
        <source>Not yet at the broker</source>
        <translation>Kuyruğa henüz iletilmeyenler</translation>
    </message>
    <message>
        <source>Filter, for example %1</source>
        <translation>Filtre, örneğin %1</translation>
    </message>
</context>
<context>
    <name>Messages</name>
    <message>
        <source>Outbox</source>
        <translation>Giden kutusu</translation>
    </message>
    <message>
        <source>Worker queue</source>
        <translation>İş kuyruğu</translation>
    </message>
    <message>
        <source>Webhook</source>
        <translation>Webhook</translation>
    </message>
    <message>
        <source>Parked</source>
        <comment>a message</comment>
        <translation>Askıda</translation>
    </message>
    <message>
        <source>Blocked</source>
        <comment>a message</comment>
        <translation>Engellendi</translation>
    </message>
    <message>
        <source>Retrying</source>
        <comment>a message</comment>
        <translation>Deneniyor</translation>
    </message>
    <message>
        <source>Waiting</source>
        <comment>a message</comment>
        <translation>Bekliyor</translation>
    </message>
    <message>
        <source>After an earlier message</source>
        <translation>Önceki mesajdan sonra</translation>
    </message>
    <message>
        <source>Due since %1</source>
        <translation>Sırada (%1)</translation>
    </message>
</context>
<context>
    <name>MetricText</name>
    <message>
        <source>Peak TPS</source>
        <translation>En yüksek TPS</translation>
    </message>
    <message>
        <source>Most payments accepted in one second.</source>
        <translation>Bir saniyede kabul edilen en yüksek ödeme sayısı.</translation>
    </message>
    <message>
        <source>Check which merchant sends the traffic, and watch latency.</source>
        <translation>Trafiği gönderen işyerini bulun ve yanıt süresini izleyin.</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>Yanıt süresi</translation>
    </message>
    <message>
        <source>Time from a payment request to its response. By provider: the charge call.</source>
        <translation>Ödeme isteğinden yanıta kadar geçen süre. Sağlayıcı bazında: tahsilat çağrısının süresi.</translation>
    </message>
    <message>
        <source>Compare the providers&apos; latency, then check lock waits.</source>
        <translation>Sağlayıcı yanıt sürelerine ve kilit beklemelerine bakın.</translation>
    </message>
    <message>
        <source>Duplicate ratio</source>
        <translation>Mükerrer istek oranı</translation>
    </message>
    <message>
        <source>Share of payment requests whose idempotency key already existed.</source>
        <translation>Idempotency anahtarı daha önce kullanılmış ödeme isteklerinin oranı.</translation>
    </message>
    <message>
        <source>Ask the merchant to check its timeout and retry backoff.</source>
        <translation>İşyerine zaman aşımı ve yeniden deneme ayarlarını sorun.</translation>
    </message>
    <message>
        <source>Key conflicts</source>
        <translation>Anahtar çakışması</translation>
    </message>
    <message>
        <source>Requests per second that hit an existing idempotency key or invoice.</source>
        <translation>Mevcut bir idempotency anahtarı veya faturayla çakışan saniyelik istek sayısı.</translation>
    </message>
    <message>
        <source>Ask the merchant why it reuses keys or invoice numbers.</source>
        <translation>İşyerine anahtar veya fatura tekrarının nedenini sorun.</translation>
    </message>
    <message>
        <source>Lock wait</source>
        <translation>Kilit bekleme</translation>
    </message>
    <message>
        <source>Time that engine connections wait for database locks, per second.</source>
        <translation>Motor bağlantılarının saniye başına veritabanı kilidi bekleme süresi.</translation>
    </message>
    <message>
        <source>Hot account share</source>
        <translation>Yoğun hesap payı</translation>
    </message>
    <message>
        <source>Share of the last minute&apos;s payments that touch the busiest account.</source>
        <translation>En yoğun hesabın son bir dakikadaki ödemeler içindeki payı.</translation>
    </message>
    <message>
        <source>If lock waits rise, change the account&apos;s posting mode.</source>
        <translation>Kilit beklemesi artarsa hesabın kayıt modunu değiştirin.</translation>
    </message>
    <message>
        <source>Unknown payments</source>
        <translation>Belirsiz ödemeler</translation>
    </message>
    <message>
        <source>Contact the provider, then review the Unknown page.</source>
        <translation>Sağlayıcıyla görüşüp Belirsiz sayfasını inceleyin.</translation>
    </message>
    <message>
        <source>Age of the oldest Unknown payment or refund, or unapplied settlement result.</source>
        <translation>En eski belirsiz ödemenin, iadenin veya işlenmemiş mutabakat sonucunun bekleme süresi.</translation>
    </message>
    <message>
        <source>Import or approve the provider&apos;s settlement file.</source>
        <translation>Sağlayıcının mutabakat dosyasını yükleyin veya onaylayın.</translation>
    </message>
    <message>
        <source>Outbox backlog</source>
        <translation>Bekleyen mesajlar</translation>
    </message>
    <message>
        <source>Messages not yet handed to the broker.</source>
        <translation>Mesaj kuyruğuna henüz iletilmemiş mesajlar.</translation>
    </message>
    <message>
        <source>Index size</source>
        <translation>İndeks boyutu</translation>
    </message>
    <message>
        <source>Oldest Unknown payment</source>
        <translation>En eski belirsiz ödeme</translation>
    </message>
    <message>
        <source>Age of the oldest payment whose outcome is not known.</source>
        <translation>Sonucu bilinmeyen en eski ödemenin bekleme süresi.</translation>
    </message>
    <message>
        <source>Get the outcome from the provider and request a resolution.</source>
        <translation>Sonucu sağlayıcıdan öğrenip sonuçlandırma talebi açın.</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 sn</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 dk</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1 sa</translation>
    </message>
    <message>
        <source>per second</source>
        <translation>adet/saniye</translation>
    </message>
    <message>
        <source>milliseconds</source>
        <translation>milisaniye</translation>
    </message>
    <message>
        <source>milliseconds per second</source>
        <translation>milisaniye/saniye</translation>
    </message>
    <message>
        <source>percent</source>
        <translation>yüzde</translation>
    </message>
    <message>
        <source>count</source>
        <translation>adet</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>saniye</translation>
    </message>
    <message>
        <source>hours</source>
        <translation>saat</translation>
    </message>
    <message>
        <source>bytes</source>
        <translation>bayt</translation>
    </message>
    <message>
        <source>%1/s</source>
        <translation>%1/sn</translation>
    </message>
    <message>
        <source>Off</source>
        <translation>Kapalı</translation>
    </message>
    <message>
        <source>Reconciliation lag</source>
        <translation>Mutabakat gecikmesi</translation>
    </message>
    <message>
        <source>Refused requests</source>
        <translation>Reddedilen istekler</translation>
    </message>
    <message>
        <source>Requests refused without a payment, by cause. Ctrl+K finds one by its key for 7 days.</source>
        <translation>Ödeme oluşmadan reddedilen istekler, nedene göre. Ctrl+K bunları 7 gün boyunca anahtarıyla bulur.</translation>
    </message>
    <message>
        <source>Refusals by merchant</source>
        <translation>İşyerine göre retler</translation>
    </message>
    <message>
        <source>Requests refused without a payment, by the merchant that sent them.</source>
        <translation>Ödeme oluşmadan reddedilen istekler, gönderen işyerine göre.</translation>
    </message>
    <message>
        <source>Payments whose outcome is not known. Refunds have their own line.</source>
        <translation>Sonucu bilinmeyen ödemeler. İadeler ayrı bir çizgide gösterilir.</translation>
    </message>
    <message>
        <source>Find the blocking transaction on the Engines tab of Metrics.</source>
        <translation>Engelleyen işlemi Metrikler&apos;in Motorlar sekmesinde bulun.</translation>
    </message>
    <message>
        <source>Open the Messages tab of Metrics, and check the relay and the broker.</source>
        <translation>Metrikler&apos;in Mesajlar sekmesini açın, aktarıcıyı ve mesaj kuyruğunu kontrol edin.</translation>
    </message>
    <message>
        <source>Size of all indexes. The Engines tab lists each table.</source>
        <translation>Tüm indekslerin boyutu. Motorlar sekmesi her tabloyu listeler.</translation>
    </message>
</context>
<context>
    <name>MovementText</name>
    <message>
        <source>Paid by %1</source>
        <comment>a provider</comment>
        <translation>%1 ödedi</translation>
    </message>
    <message>
        <source>Resolved by a settlement file</source>
        <translation>Mutabakat dosyasıyla sonuçlandı</translation>
    </message>
    <message>
        <source>Not sent, and the amount was released</source>
        <translation>Gönderilmedi, bloke kaldırıldı</translation>
    </message>
    <message>
        <source>Marked as paid, with maker-checker approval</source>
        <translation>Çift onayla ödendi olarak işaretlendi</translation>
    </message>
    <message>
        <source>Marked as not paid, with maker-checker approval</source>
        <translation>Çift onayla ödenmedi olarak işaretlendi</translation>
    </message>
    <message>
        <source>Default bank account</source>
        <translation>Varsayılan banka hesabı</translation>
    </message>
    <message>
        <source>Rejected by an approver</source>
        <translation>Onaycı reddetti</translation>
    </message>
    <message>
        <source>Not approved in time</source>
        <translation>Süresinde onaylanmadı</translation>
    </message>
    <message>
        <source>The approval request became outdated</source>
        <translation>Onay talebi geçerliliğini yitirdi</translation>
    </message>
    <message>
        <source>Not paid by the provider</source>
        <translation>Sağlayıcı ödemedi</translation>
    </message>
    <message>
        <source>Returned by the bank</source>
        <translation>Bankadan geri döndü</translation>
    </message>
    <message>
        <source>The amount is reserved. Nothing is sent until finance approves.</source>
        <translation>Tutar blokede. Finans onaylayana kadar hiçbir şey gönderilmez.</translation>
    </message>
    <message>
        <source>The amount is reserved while the provider is called.</source>
        <translation>Sağlayıcı çağrılırken tutar blokede tutulur.</translation>
    </message>
    <message>
        <source>In transit: the provider reports it as pending, which can take several days. The amount stays reserved.</source>
        <translation>Yolda: sağlayıcı işlemi beklemede bildiriyor; bu birkaç gün sürebilir. Tutar blokede kalır.</translation>
    </message>
    <message>
        <source>The provider may have paid it, so the amount stays reserved. Do not send it again. Confirm the outcome with the provider.</source>
        <translation>Sağlayıcı ödemiş olabilir; bu yüzden tutar blokede kalır. Yeniden göndermeyin. Sonucu sağlayıcıyla doğrulayın.</translation>
    </message>
    <message>
        <source>The bank returned it, and its entries were reversed.</source>
        <translation>Bankadan geri döndü ve kayıtları ters çevrildi.</translation>
    </message>
    <message>
        <source>%1. No money was moved.</source>
        <comment>why it failed</comment>
        <translation>%1. Para hareketi olmadı.</translation>
    </message>
    <message>
        <source>Transfer posted</source>
        <translation>Virman muhasebeleştirildi</translation>
    </message>
    <message>
        <source>Amount reserved, approval required</source>
        <translation>Tutar bloke edildi, onay gerekiyor</translation>
    </message>
    <message>
        <source>Amount reserved</source>
        <translation>Tutar bloke edildi</translation>
    </message>
    <message>
        <source>Approved for sending</source>
        <translation>Gönderim onaylandı</translation>
    </message>
    <message>
        <source>The return was undone, because its file was voided</source>
        <translation>Dosyası iptal edildiği için geri dönüş geri alındı</translation>
    </message>
</context>
<context>
    <name>NextSteps</name>
    <message>
        <source>Wait for the approval</source>
        <translation>Onayı bekleyin</translation>
    </message>
    <message>
        <source>Approve or reject</source>
        <translation>Onaylayın ya da reddedin</translation>
    </message>
    <message>
        <source>Revise the request</source>
        <translation>Talebi düzeltin</translation>
    </message>
    <message>
        <source>Wait for the requester</source>
        <translation>Talep edeni bekleyin</translation>
    </message>
    <message>
        <source>Wait for the engine</source>
        <translation>Motoru bekleyin</translation>
    </message>
    <message>
        <source>Wait for the status inquiry</source>
        <translation>Durum sorgusunu bekleyin</translation>
    </message>
    <message>
        <source>Wait for the settlement file</source>
        <translation>Dosyayı bekleyin</translation>
    </message>
    <message>
        <source>Contact the provider</source>
        <translation>Sağlayıcıyla görüşün</translation>
    </message>
    <message>
        <source>Wait for the provider</source>
        <translation>Sağlayıcıyı bekleyin</translation>
    </message>
    <message>
        <source>Wait for the customer</source>
        <translation>Müşteriyi bekleyin</translation>
    </message>
    <message>
        <source>Capture or cancel the hold</source>
        <translation>Provizyonu kapatın veya iptal edin</translation>
    </message>
    <message>
        <source>Confirm the match</source>
        <translation>Eşleşmeyi doğrulayın</translation>
    </message>
    <message>
        <source>Check the similar line</source>
        <translation>Benzer satırı inceleyin</translation>
    </message>
    <message>
        <source>Mark as executed</source>
        <translation>Gerçekleşti işaretleyin</translation>
    </message>
    <message>
        <source>Mark as not executed</source>
        <translation>Gerçekleşmedi işaretleyin</translation>
    </message>
    <message>
        <source>Resolve the outcome</source>
        <translation>Sonucu belirleyin</translation>
    </message>
    <message>
        <source>Refund the extra charge</source>
        <translation>Fazla tahsilatı iade et</translation>
    </message>
    <message>
        <source>Refund again</source>
        <translation>Yeniden iade edin</translation>
    </message>
    <message>
        <source>Dismiss the failed refund</source>
        <translation>Başarısız iadeyi kapatın</translation>
    </message>
    <message>
        <source>Answer support</source>
        <translation>Desteği yanıtlayın</translation>
    </message>
    <message>
        <source>Respond at the provider</source>
        <translation>Sağlayıcıda yanıtlayın</translation>
    </message>
    <message>
        <source>Wait for the issuer</source>
        <translation>Kart bankasını bekleyin</translation>
    </message>
    <message>
        <source>Find its match</source>
        <translation>Eşleşmesini bulun</translation>
    </message>
    <message>
        <source>Post the difference</source>
        <translation>Farkı muhasebeleştir</translation>
    </message>
    <message>
        <source>Move it to its owner</source>
        <translation>Sahibine aktarın</translation>
    </message>
    <message>
        <source>Decide on a write-off</source>
        <translation>Zarar yazmaya karar verin</translation>
    </message>
    <message>
        <source>Check, then close the case</source>
        <translation>İnceleyip vakayı kapatın</translation>
    </message>
    <message>
        <source>Import the bank statement</source>
        <translation>Ekstreyi içe aktarın</translation>
    </message>
    <message>
        <source>Request its approval</source>
        <translation>Onayını isteyin</translation>
    </message>
    <message>
        <source>Import a corrected file</source>
        <translation>Düzeltilmiş dosyayı aktarın</translation>
    </message>
    <message>
        <source>Resend</source>
        <translation>Yeniden gönder</translation>
    </message>
    <message>
        <source>Confirm or map its layout</source>
        <translation>Düzeni teyit edin veya eşleyin</translation>
    </message>
</context>
<context>
    <name>Obstacles</name>
    <message>
        <source>A request is already pending approval.</source>
        <translation>Zaten onay bekleyen bir talep var.</translation>
    </message>
    <message>
        <source>Resolve the Unknown outcome first.</source>
        <translation>Önce Belirsiz sonucu çözün.</translation>
    </message>
    <message>
        <source>An open case holds the money until it is resolved.</source>
        <translation>Açık bir vaka, çözülene kadar parayı blokede tutuyor.</translation>
    </message>
    <message>
        <source>The payment was corrected to not charged.</source>
        <translation>Ödeme, tahsil edilmedi olarak düzeltildi.</translation>
    </message>
    <message>
        <source>A refund of the remaining amount is in progress.</source>
        <translation>Kalan tutarın iadesi sürüyor.</translation>
    </message>
    <message>
        <source>A dispute has taken the remaining amount.</source>
        <translation>Kalan tutarı bir itiraz aldı.</translation>
    </message>
    <message>
        <source>The payment is fully refunded.</source>
        <translation>Ödemenin tamamı iade edildi.</translation>
    </message>
    <message>
        <source>It would change nothing.</source>
        <translation>Hiçbir şeyi değiştirmez.</translation>
    </message>
    <message>
        <source>This provider&apos;s page can be canceled only after a failed attempt. It expires by itself.</source>
        <translation>Bu sağlayıcının sayfası yalnızca başarısız bir denemeden sonra iptal edilebilir. Süresi kendiliğinden dolar.</translation>
    </message>
</context>
<context>
    <name>OperationText</name>
    <message>
        <source>Canceled, but charged</source>
        <translation>İptal, tahsilatlı</translation>
    </message>
    <message>
        <source>Failed, but charged</source>
        <translation>Başarısız, tahsilatlı</translation>
    </message>
    <message>
        <source>Charged twice</source>
        <translation>İki kez çekildi</translation>
    </message>
    <message>
        <source>Disputed</source>
        <translation>İtiraz edilen</translation>
    </message>
    <message>
        <source>Charged back</source>
        <translation>Ters ibraz edildi</translation>
    </message>
    <message>
        <source>Partly refunded</source>
        <translation>Kısmi iade</translation>
    </message>
    <message>
        <source>Refunded</source>
        <translation>İade edildi</translation>
    </message>
    <message>
        <source>Amount adjusted</source>
        <translation>Tutar düzeltildi</translation>
    </message>
    <message>
        <source>Duplicate refunded</source>
        <translation>Mükerrer iade edildi</translation>
    </message>
    <message>
        <source>Awaiting approval</source>
        <translation>Onay bekliyor</translation>
    </message>
    <message>
        <source>Returned</source>
        <translation>Geri döndü</translation>
    </message>
    <message>
        <source>Issuer inquiry</source>
        <translation>Bilgi talebi</translation>
    </message>
    <message>
        <source>Under review</source>
        <translation>İncelemede</translation>
    </message>
    <message>
        <source>Merchant won</source>
        <translation>İşyeri kazandı</translation>
    </message>
    <message>
        <source>Merchant lost</source>
        <translation>İşyeri kaybetti</translation>
    </message>
    <message>
        <source>Inquiry closed</source>
        <translation>Bilgi talebi kapandı</translation>
    </message>
    <message>
        <source>Voided</source>
        <translation>İptal edildi</translation>
    </message>
    <message>
        <source>Charged %1 times</source>
        <translation>%1 kez çekildi</translation>
    </message>
    <message>
        <source>Refund of invoice %1</source>
        <translation>%1 numaralı faturanın iadesi</translation>
    </message>
    <message>
        <source>Dispute of invoice %1</source>
        <translation>%1 numaralı faturaya itiraz</translation>
    </message>
    <message>
        <source>Withdrawal %1</source>
        <translation>Para çekme %1</translation>
    </message>
    <message>
        <source>Transfer %1</source>
        <translation>Virman %1</translation>
    </message>
    <message>
        <source>Invoice %1</source>
        <translation>Fatura %1</translation>
    </message>
    <message>
        <source>Failed (corrected)</source>
        <translation>Başarısız (düzeltildi)</translation>
    </message>
    <message>
        <source>Paid (corrected)</source>
        <translation>Ödendi (düzeltildi)</translation>
    </message>
    <message>
        <source>Refund failed</source>
        <translation>İade başarısız</translation>
    </message>
</context>
<context>
    <name>OutageAdvice</name>
    <message>
        <source>Tekil keeps asking the provider, and resolves each one that it answers.</source>
        <translation>Tekil sağlayıcıya sormayı sürdürür ve yanıtı gelen her işlemi çözer.</translation>
    </message>
    <message>
        <source>This provider has no status inquiry. Its next settlement file decides.</source>
        <translation>Bu sağlayıcıda durum sorgusu yok. Sonucu sıradaki mutabakat dosyası belirler.</translation>
    </message>
    <message>
        <source>A settlement file lists them.</source>
        <translation>Bir mutabakat dosyasında yer alıyorlar.</translation>
    </message>
    <message>
        <source>The settlement file for that time does not list them.</source>
        <translation>O zamana ait mutabakat dosyasında yer almıyorlar.</translation>
    </message>
    <message>
        <source>Unmatched settlement lines have the same amounts. Check each one.</source>
        <translation>Eşleşmeyen mutabakat satırlarının tutarları aynı. Her birini inceleyin.</translation>
    </message>
</context>
<context>
    <name>Overview</name>
    <message>
        <source>/s</source>
        <comment>a second</comment>
        <translation>/sn</translation>
    </message>
    <message>
        <source>/min</source>
        <comment>a minute</comment>
        <translation>/dk</translation>
    </message>
    <message>
        <source>oldest %1</source>
        <translation>en eskisi %1</translation>
    </message>
    <message>
        <source>checked %1, %2 ago</source>
        <translation>son kontrol %1, %2 önce</translation>
    </message>
    <message>
        <source>%1 accounts, %2 entries in %3</source>
        <translation>%1 hesap, %2 kayıt, %3</translation>
    </message>
    <message>
        <source>Account %1</source>
        <translation>Hesap %1</translation>
    </message>
    <message>
        <source>Reserved on account %1</source>
        <translation>Hesap %1 bloke tutarı</translation>
    </message>
    <message>
        <source>Transaction %1</source>
        <translation>İşlem %1</translation>
    </message>
    <message>
        <source>Ledger not checked</source>
        <translation>Defter kontrol edilmedi</translation>
    </message>
    <message>
        <source>Ledger balanced</source>
        <translation>Defter dengede</translation>
    </message>
    <message>
        <source>Ledger out of balance</source>
        <translation>Defter dengede değil</translation>
    </message>
    <message>
        <source>Ledger check overdue</source>
        <translation>Defter kontrolü gecikti</translation>
    </message>
    <message>
        <source>engines check it every 10 s; no check has run yet</source>
        <translation>motorlar 10 saniyede bir kontrol eder; henüz kontrol yapılmadı</translation>
    </message>
    <message>
        <source>%1: the next check is running</source>
        <translation>%1: sonraki kontrol sürüyor</translation>
    </message>
    <message>
        <source>%1: no engine is checking</source>
        <translation>%1: kontrol yapan motor yok</translation>
    </message>
    <message>
        <source>posted to the ledger</source>
        <translation>deftere işlendi</translation>
    </message>
    <message>
        <source>nothing posted</source>
        <translation>kayıt yapılmadı</translation>
    </message>
    <message>
        <source>%1 in flight</source>
        <translation>%1 işlemde</translation>
    </message>
    <message>
        <source>nothing in flight</source>
        <translation>süren işlem yok</translation>
    </message>
    <message>
        <source>1 lease taken over</source>
        <translation>1 kilit devralındı</translation>
    </message>
    <message>
        <source>%1 leases taken over</source>
        <translation>%1 kilit devralındı</translation>
    </message>
    <message>
        <source>%1 at risk</source>
        <translation>%1 riskte</translation>
    </message>
    <message>
        <source>+%1 pending at providers</source>
        <translation>+%1 sağlayıcıda bekliyor</translation>
    </message>
    <message>
        <source>all resolved</source>
        <translation>tümü çözüldü</translation>
    </message>
    <message>
        <source>%1 in this period</source>
        <translation>bu dönemde %1</translation>
    </message>
    <message>
        <source>in this period</source>
        <translation>bu dönemde</translation>
    </message>
</context>
<context>
    <name>OverviewSide</name>
    <message>
        <source>rejects authentication</source>
        <translation>kimlik doğrulamayı reddediyor</translation>
    </message>
    <message>
        <source>limiting requests</source>
        <translation>istekleri sınırlıyor</translation>
    </message>
    <message>
        <source>not responding</source>
        <translation>yanıt vermiyor</translation>
    </message>
    <message>
        <source>%1 Unknown</source>
        <translation>%1 belirsiz</translation>
    </message>
    <message>
        <source>disabled</source>
        <comment>a provider</comment>
        <translation>devre dışı</translation>
    </message>
    <message>
        <source>files cover to %1</source>
        <translation>dosya kapsamı: %1</translation>
    </message>
    <message>
        <source>no files yet</source>
        <translation>henüz dosya yok</translation>
    </message>
    <message>
        <source>lasted %1</source>
        <translation>%1 sürdü</translation>
    </message>
    <message>
        <source>still active</source>
        <translation>sürüyor</translation>
    </message>
    <message>
        <source>alarm, %1</source>
        <translation>alarm, %1</translation>
    </message>
    <message>
        <source>Latest file imported</source>
        <translation>Son dosya alındı</translation>
    </message>
    <message>
        <source>Engine started</source>
        <translation>Motor başladı</translation>
    </message>
    <message>
        <source>%1 of %2 Unknown resolved</source>
        <translation>%2 Belirsiz, %1 çözüldü</translation>
    </message>
    <message>
        <source>%1 responds again</source>
        <translation>%1 yanıt veriyor</translation>
    </message>
    <message>
        <source>nothing became Unknown</source>
        <translation>Belirsiz kalan olmadı</translation>
    </message>
    <message>
        <source>%1 approved</source>
        <comment>an operator</comment>
        <translation>%1 onayladı</translation>
    </message>
    <message>
        <source>%1 rejected</source>
        <comment>an operator</comment>
        <translation>%1 reddetti</translation>
    </message>
    <message>
        <source>Peak of %1 a second</source>
        <translation>Tepe: saniyede %1</translation>
    </message>
    <message>
        <source>the highest in this period</source>
        <translation>bu dönemin en yükseği</translation>
    </message>
</context>
<context>
    <name>PageSearch</name>
    <message>
        <source>page</source>
        <translation>sayfa</translation>
    </message>
</context>
<context>
    <name>PaymentFilter</name>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Fully refunded</source>
        <translation>Tam iade</translation>
    </message>
    <message>
        <source>Partly refunded</source>
        <translation>Kısmi iade</translation>
    </message>
    <message>
        <source>Expires soon</source>
        <translation>Süresi doluyor</translation>
    </message>
    <message>
        <source>Authorizations that expire soon</source>
        <translation>Süresi dolmak üzere olan provizyonlar</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>Bugün</translation>
    </message>
    <message>
        <source>Failed today</source>
        <translation>Bugün başarısız olanlar</translation>
    </message>
    <message>
        <source>Waiting for the customer</source>
        <translation>Müşteriyi bekleyenler</translation>
    </message>
    <message>
        <source>Unknown outcome</source>
        <translation>Sonucu belirsiz olanlar</translation>
    </message>
    <message>
        <source>With an open case</source>
        <translation>Açık vakası olanlar</translation>
    </message>
    <message>
        <source>Slow provider responses today</source>
        <translation>Bugünkü yavaş sağlayıcı yanıtları</translation>
    </message>
    <message>
        <source>Completed yesterday</source>
        <translation>Dünün tamamlananları</translation>
    </message>
    <message>
        <source>Refunded payments of the last 30 days</source>
        <translation>Son 30 günün iade edilen ödemeleri</translation>
    </message>
    <message>
        <source>Disputed</source>
        <translation>İtiraz edilen</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Evet</translation>
    </message>
    <message>
        <source>No</source>
        <translation>Hayır</translation>
    </message>
    <message>
        <source>Decline code</source>
        <translation>Ret kodu</translation>
    </message>
    <message>
        <source>Refunded</source>
        <translation>İade edilen</translation>
    </message>
    <message>
        <source>Checkout</source>
        <translation>Ödeme sayfası</translation>
    </message>
    <message>
        <source>Case</source>
        <translation>Vaka</translation>
    </message>
    <message>
        <source>Any open case</source>
        <translation>Açık vakası olan</translation>
    </message>
    <message>
        <source>Critical</source>
        <translation>Kritik</translation>
    </message>
    <message>
        <source>field:value, for example state:unknown or amount&gt;%1</source>
        <translation>alan:değer, örneğin state:belirsiz veya amount&gt;%1</translation>
    </message>
</context>
<context>
    <name>PaymentStatus</name>
    <message>
        <source>refund due</source>
        <translation>iade bekliyor</translation>
    </message>
    <message>
        <source>refund in progress</source>
        <translation>iade sürüyor</translation>
    </message>
    <message>
        <source>refund sent, outcome unknown</source>
        <translation>iade gönderildi, sonucu belirsiz</translation>
    </message>
    <message>
        <source>refunded</source>
        <translation>iade edildi</translation>
    </message>
    <message>
        <source>case closed without a refund</source>
        <translation>vaka iadesiz kapatıldı</translation>
    </message>
    <message>
        <source>%1, reference %2: %3</source>
        <comment>an amount, a reference, the status of its refund</comment>
        <translation>%1, referans %2: %3</translation>
    </message>
    <message>
        <source>returned by a chargeback</source>
        <translation>ters ibrazla geri döndü</translation>
    </message>
</context>
<context>
    <name>PaymentWords</name>
    <message>
        <source>The account is closed</source>
        <translation>Hesap kapalı</translation>
    </message>
    <message>
        <source>an engine</source>
        <translation>bir motor</translation>
    </message>
    <message>
        <source>Accepted, %1 reserved</source>
        <translation>Kabul edildi, %1 bloke edildi</translation>
    </message>
    <message>
        <source>Declined: %1</source>
        <translation>Reddedildi: %1</translation>
    </message>
    <message>
        <source>Sent to %1, attempt %2</source>
        <translation>%1 sağlayıcısına gönderildi, %2. deneme</translation>
    </message>
    <message>
        <source>Not sent: no connection to the provider</source>
        <translation>Gönderilemedi: sağlayıcıya bağlanılamadı</translation>
    </message>
    <message>
        <source>Another engine</source>
        <translation>Başka bir motor</translation>
    </message>
    <message>
        <source>An engine</source>
        <translation>Bir motor</translation>
    </message>
    <message>
        <source>not sent</source>
        <translation>gönderilmedi</translation>
    </message>
    <message>
        <source>Decline code</source>
        <translation>Ret kodu</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>Referans</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>Hesap</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Tür</translation>
    </message>
    <message>
        <source>Customer</source>
        <translation>Müşteri</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Açıklama</translation>
    </message>
    <message>
        <source>Fingerprint</source>
        <translation>İstek özeti</translation>
    </message>
    <message>
        <source>Payment %1</source>
        <translation>Ödeme %1</translation>
    </message>
    <message>
        <source>Amount: %1</source>
        <translation>Tutar: %1</translation>
    </message>
    <message>
        <source>Invoice: %1</source>
        <translation>Fatura: %1</translation>
    </message>
    <message>
        <source>Created: %1</source>
        <translation>Oluşturma: %1</translation>
    </message>
    <message>
        <source>Provider: %1, reference %2</source>
        <translation>Sağlayıcı: %1, referans %2</translation>
    </message>
    <message>
        <source>Attempts: %1</source>
        <translation>Denemeler: %1</translation>
    </message>
    <message>
        <source>Reservation: %1</source>
        <translation>Bloke: %1</translation>
    </message>
    <message>
        <source>Refund sent to %1, attempt %2</source>
        <translation>İade %1 sağlayıcısına gönderildi, %2. deneme</translation>
    </message>
    <message>
        <source>Refund still %1</source>
        <comment>a state</comment>
        <translation>İade hâlâ %1</translation>
    </message>
    <message>
        <source>Refund of %1: %2</source>
        <comment>money, a state</comment>
        <translation>%1 iade: %2</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>what happened, why nothing came of it</comment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>%1 approved: %2</source>
        <comment>a person, an act</comment>
        <translation>%1 onayladı: %2</translation>
    </message>
    <message>
        <source>%1 rejected: %2</source>
        <comment>a person, an act</comment>
        <translation>%1 reddetti: %2</translation>
    </message>
    <message>
        <source>%1 sent back: %2</source>
        <comment>a person, an act</comment>
        <translation>%1 geri gönderdi: %2</translation>
    </message>
    <message>
        <source>%1 withdrew: %2</source>
        <comment>a person, an act</comment>
        <translation>%1 geri çekti: %2</translation>
    </message>
    <message>
        <source>The status inquiry failed</source>
        <translation>Durum sorgusu başarısız oldu</translation>
    </message>
    <message>
        <source>It may have been sent before the database was restored</source>
        <translation>Veritabanı geri yüklenmeden önce gönderilmiş olabilir</translation>
    </message>
    <message>
        <source>Refund of %1 failed at the provider and was reversed</source>
        <translation>%1 tutarındaki iade sağlayıcıda başarısız oldu; ters kaydı yapıldı</translation>
    </message>
    <message>
        <source>Webhook %1 delivered, attempt %2</source>
        <translation>Webhook %1, %2. denemede iletildi</translation>
    </message>
    <message>
        <source>Webhook %1 delivered</source>
        <translation>Webhook %1 iletildi</translation>
    </message>
    <message>
        <source>Webhook %1 parked after attempt %2</source>
        <translation>Webhook %1, %2. denemeden sonra askıya alındı</translation>
    </message>
    <message>
        <source>Webhook %1 failed, attempt %2</source>
        <translation>Webhook %1 iletilemedi, %2. deneme</translation>
    </message>
    <message>
        <source>next attempt at %1</source>
        <translation>sonraki deneme: %1</translation>
    </message>
    <message>
        <source>%1 retried webhook %2</source>
        <translation>%1, %2 webhook&apos;unu yeniden denedi</translation>
    </message>
    <message>
        <source>%1 retried message %2</source>
        <translation>%1, %2 mesajını yeniden denedi</translation>
    </message>
    <message>
        <source>%1 discarded webhook %2</source>
        <translation>%1, %2 webhook&apos;unu sildi</translation>
    </message>
    <message>
        <source>%1 discarded message %2</source>
        <translation>%1, %2 mesajını sildi</translation>
    </message>
    <message>
        <source>Queued for a worker</source>
        <translation>İş kuyruğuna alındı</translation>
    </message>
    <message>
        <source>Taken from the queue by %1</source>
        <translation>%1 kuyruktan aldı</translation>
    </message>
    <message>
        <source>No response after the request was sent</source>
        <translation>İstek gönderildi, yanıt alınamadı</translation>
    </message>
    <message>
        <source>The provider&apos;s response was not valid</source>
        <translation>Sağlayıcının yanıtı geçersiz</translation>
    </message>
    <message>
        <source>The provider reported a different amount</source>
        <translation>Sağlayıcı farklı bir tutar bildirdi</translation>
    </message>
    <message>
        <source>The provider&apos;s response was for another operation</source>
        <translation>Sağlayıcının yanıtı başka bir işleme ait</translation>
    </message>
    <message>
        <source>Pending at the provider</source>
        <translation>Sağlayıcıda beklemede</translation>
    </message>
    <message>
        <source>Could not be sent before the deadline</source>
        <translation>Gönderim süresi içinde gönderilemedi</translation>
    </message>
    <message>
        <source>The send deadline has passed</source>
        <translation>Gönderim süresi doldu</translation>
    </message>
    <message>
        <source>Insufficient funds</source>
        <translation>Yetersiz bakiye</translation>
    </message>
    <message>
        <source>Declined by the provider</source>
        <translation>Sağlayıcı reddetti</translation>
    </message>
    <message>
        <source>Manually marked as not charged</source>
        <translation>Manuel olarak tahsil edilmedi işaretlendi</translation>
    </message>
    <message>
        <source>The provider rejected the request as invalid</source>
        <translation>Sağlayıcı isteği geçersiz bularak reddetti</translation>
    </message>
    <message>
        <source>The provider did not make the refund</source>
        <translation>Sağlayıcı iadeyi yapmadı</translation>
    </message>
    <message>
        <source>The provider&apos;s response could not be posted</source>
        <translation>Sağlayıcının yanıtı muhasebeleştirilemedi</translation>
    </message>
    <message>
        <source>The engine stopped before the response arrived</source>
        <translation>Motor, yanıt gelmeden durdu</translation>
    </message>
    <message>
        <source>Not found at the provider</source>
        <translation>Sağlayıcıda kayıt bulunamadı</translation>
    </message>
    <message>
        <source>The provider returned HTTP %1</source>
        <translation>Sağlayıcı HTTP %1 döndürdü</translation>
    </message>
    <message>
        <source>Declined with code %1</source>
        <translation>%1 koduyla reddedildi</translation>
    </message>
    <message>
        <source>Charged by %1</source>
        <comment>the provider&apos;s name</comment>
        <translation>%1 tahsil etti</translation>
    </message>
    <message>
        <source>Declined by %1</source>
        <comment>the provider&apos;s name</comment>
        <translation>%1 reddetti</translation>
    </message>
    <message>
        <source>%1 responded without an outcome</source>
        <comment>the provider&apos;s name</comment>
        <translation>%1 yanıt verdi, sonuç bildirmedi</translation>
    </message>
    <message>
        <source>Refund of %1, made at the provider, was posted</source>
        <translation>Sağlayıcıda yapılan %1 tutarındaki iade muhasebeleştirildi</translation>
    </message>
    <message>
        <source>Event received from %1</source>
        <comment>the provider&apos;s name</comment>
        <translation>%1 bildirim gönderdi</translation>
    </message>
    <message>
        <source>A settlement file from %1 confirms the charge</source>
        <comment>the provider&apos;s name</comment>
        <translation>%1 mutabakat dosyası tahsilatı doğruluyor</translation>
    </message>
    <message>
        <source>Missing from the complete settlement files of %1</source>
        <comment>the provider&apos;s name</comment>
        <translation>Eksiksiz %1 mutabakat dosyalarında yok</translation>
    </message>
    <message>
        <source>A refund is missing from the complete settlement files of %1</source>
        <comment>the provider&apos;s name</comment>
        <translation>İade, eksiksiz %1 mutabakat dosyalarında yok</translation>
    </message>
    <message>
        <source>Listed in a settlement file from %1</source>
        <comment>the provider&apos;s name</comment>
        <translation>%1 mutabakat dosyasında yer alıyor</translation>
    </message>
    <message>
        <source>Not charged, according to the settlement files of %1</source>
        <comment>the provider&apos;s name</comment>
        <translation>%1 mutabakat dosyalarına göre tahsil edilmedi</translation>
    </message>
    <message>
        <source>Marked as not charged, with maker-checker approval</source>
        <translation>Çift onayla tahsil edilmedi olarak işaretlendi</translation>
    </message>
    <message>
        <source>%1 marked as charged, with maker-checker approval</source>
        <translation>%1 çift onayla tahsil edildi olarak işaretlendi</translation>
    </message>
    <message>
        <source>%1 requested: %2</source>
        <comment>a person, an act</comment>
        <translation>%1 talep etti: %2</translation>
    </message>
    <message>
        <source>Unassigned by %1</source>
        <comment>a person</comment>
        <translation>%1 atamayı kaldırdı</translation>
    </message>
    <message>
        <source>Reassigned by %1 to %2</source>
        <comment>persons</comment>
        <translation>%1 yeni sorumlu atadı: %2</translation>
    </message>
    <message>
        <source>Assigned to %1</source>
        <comment>a person</comment>
        <translation>%1 üzerine aldı</translation>
    </message>
    <message>
        <source>%1 requested a status inquiry</source>
        <comment>a person</comment>
        <translation>%1 durum sorgusu başlattı</translation>
    </message>
    <message>
        <source>Action by %1</source>
        <comment>a person</comment>
        <translation>%1 işlem yaptı</translation>
    </message>
    <message>
        <source>No response</source>
        <translation>Yanıt yok</translation>
    </message>
    <message>
        <source>%1 took over</source>
        <comment>an engine&apos;s name</comment>
        <translation>%1 devraldı</translation>
    </message>
    <message>
        <source>%1 lost its lease to another engine</source>
        <translation>%1 işlemi başka bir motora bıraktı</translation>
    </message>
    <message>
        <source>Status inquiry to %1</source>
        <comment>the provider&apos;s name</comment>
        <translation>Durum sorgusu: %1</translation>
    </message>
    <message>
        <source>Retried while in progress, returned 409</source>
        <translation>İşlem sürerken tekrarlandı, 409 döndü</translation>
    </message>
    <message>
        <source>Idempotency key reused for a different request, returned 422</source>
        <translation>Idempotency anahtarı farklı bir istekte kullanıldı, 422 döndü</translation>
    </message>
    <message>
        <source>Retried, returned the stored response</source>
        <translation>İstek tekrarlandı, kayıtlı yanıt döndü</translation>
    </message>
    <message>
        <source>Rejected: %1</source>
        <translation>Reddedildi: %1</translation>
    </message>
    <message>
        <source>%1 released it before sending</source>
        <comment>an engine&apos;s name</comment>
        <translation>%1 göndermeden bıraktı</translation>
    </message>
    <message>
        <source>Recreated after database data loss</source>
        <translation>Veri kaybından sonra yeniden oluşturuldu</translation>
    </message>
    <message>
        <source>The provider&apos;s response has no outcome (%1)</source>
        <translation>Sağlayıcının yanıtı sonuç içermiyor (%1)</translation>
    </message>
    <message>
        <source>Invalid response</source>
        <translation>Geçersiz yanıt</translation>
    </message>
    <message>
        <source>Amount mismatch</source>
        <translation>Tutar farklı</translation>
    </message>
    <message>
        <source>Operation mismatch</source>
        <translation>İşlem farklı</translation>
    </message>
    <message>
        <source>Pending at provider</source>
        <translation>Sağlayıcıda beklemede</translation>
    </message>
    <message>
        <source>Engine stopped</source>
        <translation>Motor durdu</translation>
    </message>
    <message>
        <source>Posting failed</source>
        <translation>Muhasebeleşmedi</translation>
    </message>
    <message>
        <source>in flight</source>
        <translation>işlemde</translation>
    </message>
    <message>
        <source>no response</source>
        <translation>yanıt yok</translation>
    </message>
    <message>
        <source>returned HTTP %1</source>
        <translation>HTTP %1 döndü</translation>
    </message>
    <message>
        <source>response received</source>
        <translation>yanıt alındı</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>Neden</translation>
    </message>
    <message>
        <source>Funds</source>
        <translation>Bloke</translation>
    </message>
    <message>
        <source>reserved until the outcome is known</source>
        <translation>sonuç belli olana kadar sürer</translation>
    </message>
    <message>
        <source>Failure reason</source>
        <translation>Hata nedeni</translation>
    </message>
    <message>
        <source>Idempotency key</source>
        <translation>Idempotency anahtarı</translation>
    </message>
    <message>
        <source>Finished</source>
        <translation>Bitiş</translation>
    </message>
    <message>
        <source>First received</source>
        <translation>İlk istek</translation>
    </message>
    <message>
        <source>Key record</source>
        <translation>Anahtar kaydı</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>saklama süresi doldu</translation>
    </message>
    <message>
        <source>Key expires</source>
        <translation>Anahtar bitişi</translation>
    </message>
    <message>
        <source>Retries receive</source>
        <translation>Tekrar yanıtı</translation>
    </message>
    <message>
        <source>the stored response, HTTP %1</source>
        <translation>kayıtlı yanıt, HTTP %1</translation>
    </message>
    <message>
        <source>409 while in progress</source>
        <translation>işlem sürerken 409</translation>
    </message>
    <message>
        <source>Earlier use of this key: %1</source>
        <translation>Anahtarın önceki kullanımı: %1</translation>
    </message>
    <message>
        <source>Status: %1, since %2</source>
        <translation>Durum: %1 (%2 itibarıyla)</translation>
    </message>
    <message>
        <source>Merchant: %1, idempotency key %2</source>
        <translation>İşyeri: %1, idempotency anahtarı %2</translation>
    </message>
    <message>
        <source>Cause: %1</source>
        <translation>Neden: %1</translation>
    </message>
    <message>
        <source>Failure reason: %1</source>
        <translation>Hata nedeni: %1</translation>
    </message>
    <message>
        <source>No response within %1</source>
        <translation>%1 içinde yanıt alınamadı</translation>
    </message>
    <message>
        <source>Provider closed the connection</source>
        <translation>Sağlayıcı bağlantıyı kapattı</translation>
    </message>
    <message>
        <source>connection closed</source>
        <translation>bağlantı kapandı</translation>
    </message>
    <message>
        <source>Refunded</source>
        <translation>İade edildi</translation>
    </message>
    <message>
        <source>The provider returned an unrecognized status or code</source>
        <translation>Sağlayıcı tanınmayan bir durum veya kod döndürdü</translation>
    </message>
    <message>
        <source>Created at the provider, but not confirmed</source>
        <translation>Sağlayıcıda oluşturuldu, ancak onaylanmadı</translation>
    </message>
    <message>
        <source>Cancelled at the provider before any charge</source>
        <translation>Tahsilattan önce sağlayıcıda iptal edildi</translation>
    </message>
    <message>
        <source>The provider rejected the credentials</source>
        <translation>Sağlayıcı kimlik bilgilerini reddetti</translation>
    </message>
    <message>
        <source>The provider&apos;s rate limit was exceeded</source>
        <translation>Sağlayıcının istek sınırı aşıldı</translation>
    </message>
    <message>
        <source>The payment has no provider reference to refund</source>
        <translation>Ödemenin iade edilecek bir sağlayıcı referansı yok</translation>
    </message>
    <message>
        <source>The provider cannot represent this amount</source>
        <translation>Sağlayıcı bu tutarı desteklemiyor</translation>
    </message>
    <message>
        <source>The provider rejected the request: %1</source>
        <translation>Sağlayıcı isteği reddetti: %1</translation>
    </message>
    <message>
        <source>Accepted, %1 to be charged to the token</source>
        <translation>Kabul edildi, %1 kayıtlı karttan tahsil edilecek</translation>
    </message>
    <message>
        <source>Unrecognized status</source>
        <translation>Tanınmayan durum</translation>
    </message>
    <message>
        <source>token</source>
        <translation>kayıtlı kart</translation>
    </message>
    <message>
        <source>token, to top up account %1</source>
        <translation>kayıtlı kart, %1 numaralı hesaba yükleme</translation>
    </message>
    <message>
        <source>wallet %1</source>
        <translation>cüzdan %1</translation>
    </message>
    <message>
        <source>account %1</source>
        <translation>hesap %1</translation>
    </message>
    <message>
        <source>not credited until the outcome is known</source>
        <translation>sonuç belli olana kadar alacak yazılmaz</translation>
    </message>
    <message>
        <source>Paid with</source>
        <translation>Ödeme aracı</translation>
    </message>
    <message>
        <source>Refund of the extra charge of %1: %2</source>
        <comment>money, a state</comment>
        <translation>%1 tutarlı fazla tahsilatın iadesi: %2</translation>
    </message>
    <message>
        <source>Settlement file from %1: %2</source>
        <comment>a provider, a case type</comment>
        <translation>%1 mutabakat dosyası: %2</translation>
    </message>
    <message>
        <source>Request received by %1</source>
        <comment>an engine&apos;s name</comment>
        <translation>İsteği %1 aldı</translation>
    </message>
    <message>
        <source>The invoice already had a payment, returned 409</source>
        <translation>Faturanın zaten bir ödemesi vardı, 409 döndü</translation>
    </message>
    <message>
        <source>Same invoice sent with another key, returned 409</source>
        <translation>Aynı fatura başka bir anahtarla gönderildi, 409 döndü</translation>
    </message>
    <message>
        <source>Refused, returned %1: %2</source>
        <comment>an HTTP status, a cause</comment>
        <translation>Reddedildi, %1 döndü: %2</translation>
    </message>
    <message>
        <source>Key %1</source>
        <translation>Anahtar %1</translation>
    </message>
    <message>
        <source>not authenticated</source>
        <translation>kimliği doğrulanmadı</translation>
    </message>
    <message>
        <source>stored response %1</source>
        <comment>an HTTP status</comment>
        <translation>saklanan yanıt %1</translation>
    </message>
    <message>
        <source>%1, line %2</source>
        <comment>a file&apos;s name</comment>
        <translation>%1, satır %2</translation>
    </message>
    <message>
        <source>reference %1</source>
        <translation>referans %1</translation>
    </message>
    <message>
        <source>The request could not be accepted after a restore</source>
        <translation>İstek, geri yüklemeden sonra kabul edilemedi</translation>
    </message>
    <message>
        <source>Case %1, open: %2</source>
        <translation>Vaka %1, açık: %2</translation>
    </message>
    <message>
        <source>Case %1, resolved: %2</source>
        <translation>Vaka %1, çözüldü: %2</translation>
    </message>
    <message>
        <source>Requested</source>
        <translation>İstenen</translation>
    </message>
    <message>
        <source>Adjustment</source>
        <translation>Düzeltme</translation>
    </message>
    <message>
        <source>Charged</source>
        <translation>Tahsilat tutarı</translation>
    </message>
    <message>
        <source>Extra charge</source>
        <translation>Fazla tahsilat</translation>
    </message>
    <message>
        <source>Being refunded</source>
        <translation>İade edilmekte</translation>
    </message>
    <message>
        <source>Charged back</source>
        <translation>Ters ibraz edildi</translation>
    </message>
    <message>
        <source>Net paid</source>
        <translation>Net ödenen</translation>
    </message>
    <message>
        <source>Refundable</source>
        <translation>İade edilebilir</translation>
    </message>
    <message>
        <source>Status: %1</source>
        <translation>Durum: %1</translation>
    </message>
    <message>
        <source>The provider did not execute the request</source>
        <translation>Sağlayıcı isteği işlemedi</translation>
    </message>
    <message>
        <source>The signature of the provider&apos;s response was not valid</source>
        <translation>Sağlayıcı yanıtının imzası geçersiz</translation>
    </message>
    <message>
        <source>not executed</source>
        <translation>işlenmedi</translation>
    </message>
    <message>
        <source>Response from %1</source>
        <comment>the provider&apos;s name</comment>
        <translation>%1 yanıt verdi</translation>
    </message>
    <message>
        <source>Accepted, %1 not charged yet</source>
        <translation>Kabul edildi, %1 henüz tahsil edilmedi</translation>
    </message>
    <message>
        <source>The checkout page or the authorization expired</source>
        <translation>Ödeme sayfasının veya provizyonun süresi doldu</translation>
    </message>
    <message>
        <source>The checkout page expired, and the provider reports no outcome</source>
        <translation>Ödeme sayfasının süresi doldu ve sağlayıcı sonuç bildirmiyor</translation>
    </message>
    <message>
        <source>The authorization expired, and the provider refuses to cancel it</source>
        <translation>Provizyonun süresi doldu ve sağlayıcı iptali reddediyor</translation>
    </message>
    <message>
        <source>Checkout overdue</source>
        <translation>Sayfa süresi aşıldı</translation>
    </message>
    <message>
        <source>Authorization overdue</source>
        <translation>Provizyon süresi aşıldı</translation>
    </message>
    <message>
        <source>Authorized amount</source>
        <translation>Provizyon tutarı</translation>
    </message>
    <message>
        <source>Not captured</source>
        <translation>Tahsil edilmeyen</translation>
    </message>
    <message>
        <source>checkout, to top up account %1</source>
        <translation>ödeme sayfası, %1 hesabına yükleme</translation>
    </message>
    <message>
        <source>checkout</source>
        <translation>ödeme sayfası</translation>
    </message>
    <message>
        <source>Its invoice or reference was already used, returned 409</source>
        <translation>Faturası veya referansı daha önce kullanılmış, 409 döndü</translation>
    </message>
    <message>
        <source>Marked as authorized, with maker-checker approval</source>
        <translation>Çift onayla provizyonda olarak işaretlendi</translation>
    </message>
    <message>
        <source>Other payment of this invoice: %1</source>
        <translation>Bu faturanın diğer ödemesi: %1</translation>
    </message>
    <message>
        <source>Request received</source>
        <translation>İstek alındı</translation>
    </message>
    <message>
        <source>Refund</source>
        <translation>İade</translation>
    </message>
    <message>
        <source>Confirmed as not charged</source>
        <translation>Tahsil edilmediği doğrulandı</translation>
    </message>
    <message>
        <source>The provider failed the refund after confirming it</source>
        <translation>Sağlayıcı, onayladığı iadeyi sonradan başarısız bildirdi</translation>
    </message>
    <message>
        <source>Settlement file</source>
        <translation>Mutabakat dosyası</translation>
    </message>
    <message>
        <source>Operator</source>
        <translation>Operatör</translation>
    </message>
    <message>
        <source>Withheld for a dispute</source>
        <translation>İtiraz için kesilen</translation>
    </message>
    <message>
        <source>Evidence due</source>
        <translation>Kanıt son tarihi</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>Sonraki adım</translation>
    </message>
    <message>
        <source>Outcome from</source>
        <translation>Sonucun kaynağı</translation>
    </message>
    <message>
        <source>Destination</source>
        <translation>Alıcı hesap</translation>
    </message>
    <message>
        <source>Return code</source>
        <translation>Geri dönüş kodu</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>Oluşturma</translation>
    </message>
    <message>
        <source>Returned on</source>
        <translation>Geri dönüş</translation>
    </message>
    <message>
        <source>Reference: %1</source>
        <translation>Referans: %1</translation>
    </message>
    <message>
        <source>Other payment of this invoice: %1, %2</source>
        <translation>Bu faturanın diğer ödemesi: %1, %2</translation>
    </message>
    <message>
        <source>First outcome</source>
        <translation>İlk sonuç</translation>
    </message>
    <message>
        <source>The provider repeated its server error</source>
        <translation>Sağlayıcı sunucu hatasını yineledi</translation>
    </message>
    <message>
        <source>The customer may still be paying</source>
        <translation>Müşteri hâlâ ödüyor olabilir</translation>
    </message>
    <message>
        <source>Surcharge</source>
        <translation>Vade farkı</translation>
    </message>
    <message>
        <source>Instalments</source>
        <translation>Taksit sayısı</translation>
    </message>
    <message>
        <source>Settlement line %1 matches the refund</source>
        <translation>Mutabakat satırı %1 iadeyle eşleşti</translation>
    </message>
    <message>
        <source>Settlement line %1 matches</source>
        <translation>Mutabakat satırı %1 eşleşti</translation>
    </message>
    <message>
        <source>Dispute of %1 opened</source>
        <translation>%1 tutarında itiraz açıldı</translation>
    </message>
    <message>
        <source>Chargeback of %1 posted</source>
        <translation>%1 ters ibraz kaydedildi</translation>
    </message>
    <message>
        <source>Chargeback of %1 reversed</source>
        <translation>%1 ters ibraz geri alındı</translation>
    </message>
    <message>
        <source>Dispute fee of %1 posted</source>
        <translation>%1 itiraz ücreti kaydedildi</translation>
    </message>
    <message>
        <source>Dispute fee of %1 reversed</source>
        <translation>%1 itiraz ücreti geri alındı</translation>
    </message>
    <message>
        <source>Dispute closed in the merchant&apos;s favor</source>
        <translation>İtiraz işyeri lehine kapandı</translation>
    </message>
    <message>
        <source>Dispute lost</source>
        <translation>İtiraz kaybedildi</translation>
    </message>
    <message>
        <source>Dispute voided</source>
        <translation>İtiraz iptal edildi</translation>
    </message>
    <message numerus="yes">
        <source>%n further events are not shown</source>
        <translation>
            <numerusform>%n olay daha var, gösterilmiyor</numerusform>
        </translation>
    </message>
    <message>
        <source>Listed in settlement line %1</source>
        <translation>Mutabakat satırı %1 içinde yer alıyor</translation>
    </message>
    <message>
        <source>The gateway got no response from its bank</source>
        <translation>Ağ geçidi bankasından yanıt alamadı</translation>
    </message>
    <message>
        <source>The gateway could not reach its bank</source>
        <translation>Ağ geçidi bankasına ulaşamadı</translation>
    </message>
    <message>
        <source>No response from the bank</source>
        <translation>Bankadan yanıt yok</translation>
    </message>
</context>
<context>
    <name>PayoutWords</name>
    <message>
        <source>Expected</source>
        <comment>a payout</comment>
        <translation>Bekleniyor</translation>
    </message>
    <message>
        <source>Late</source>
        <comment>a payout</comment>
        <translation>Gecikti</translation>
    </message>
    <message>
        <source>Written off</source>
        <comment>a payout</comment>
        <translation>Zarar yazıldı</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <comment>an amount, a day</comment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>%1, line %2</source>
        <comment>a file&apos;s name</comment>
        <translation>%1, satır %2</translation>
    </message>
    <message>
        <source>On hold</source>
        <comment>a payout whose file waits for people</comment>
        <translation>Bekletiliyor</translation>
    </message>
    <message>
        <source>Underpaid</source>
        <comment>a payout</comment>
        <translation>Eksik ödendi</translation>
    </message>
    <message>
        <source>Overpaid</source>
        <comment>a payout</comment>
        <translation>Fazla ödendi</translation>
    </message>
    <message>
        <source>Received</source>
        <comment>a payout</comment>
        <translation>Hesaba geçti</translation>
    </message>
    <message>
        <source>Expected in the bank account by %1.</source>
        <comment>a day</comment>
        <translation>En geç %1 tarihinde hesaba geçmesi bekleniyor.</translation>
    </message>
    <message>
        <source>Its file needs approval before this payout can be matched.</source>
        <translation>Hakedişin eşleştirilmesi için önce dosyasının onaylanması gerekiyor.</translation>
    </message>
    <message>
        <source>It was due by %1. A case opens once a later bank statement is imported.</source>
        <comment>a day</comment>
        <translation>En geç %1 tarihinde hesaba geçmeliydi. Daha ileri tarihli bir ekstre aktarılınca vaka açılır.</translation>
    </message>
    <message>
        <source>Underpaid by %1. Later deposits with the same reference are added.</source>
        <comment>an amount</comment>
        <translation>%1 eksik ödendi. Aynı referansla sonradan gelen tutarlar bu hakedişe eklenir.</translation>
    </message>
    <message>
        <source>Overpaid by %1.</source>
        <comment>an amount</comment>
        <translation>%1 fazla ödendi.</translation>
    </message>
    <message>
        <source>Written off with maker-checker approval.</source>
        <translation>Çift onayla zarar yazıldı.</translation>
    </message>
    <message>
        <source>The shortfall was written off.</source>
        <translation>Eksik kalan tutar zarar yazıldı.</translation>
    </message>
    <message>
        <source>Received in full.</source>
        <translation>Tamamı hesaba geçti.</translation>
    </message>
    <message>
        <source>Matched by reference, or by merchant number and amount</source>
        <translation>Referansla veya işyeri numarası ve tutarla eşleşti</translation>
    </message>
    <message>
        <source>The only matching total on that date</source>
        <translation>O tarihte tutarı uyan tek toplam</translation>
    </message>
    <message>
        <source>Matched manually</source>
        <translation>Manuel eşleştirildi</translation>
    </message>
    <message>
        <source>Failed</source>
        <comment>a payout</comment>
        <translation>Başarısız</translation>
    </message>
    <message>
        <source>Offset</source>
        <comment>a payout</comment>
        <translation>Mahsup edildi</translation>
    </message>
    <message>
        <source>The provider reports that this payout failed. The money is back in the provider&apos;s balance.</source>
        <translation>Sağlayıcı bu hakedişin başarısız olduğunu bildirdi. Tutar, sağlayıcıdaki bakiyeye geri döndü.</translation>
    </message>
    <message>
        <source>Later fees or refunds used up this payout.</source>
        <translation>Bu hakedişin tamamı sonraki ücret veya iadelere mahsup edildi.</translation>
    </message>
    <message>
        <source>This payout failed after it was received or written off.</source>
        <translation>Bu hakediş, hesaba geçtikten veya zarar yazıldıktan sonra başarısız oldu.</translation>
    </message>
    <message>
        <source>The provider will debit the bank account by %1.</source>
        <comment>a day</comment>
        <translation>Sağlayıcı bu tutarı %1 tarihine kadar banka hesabından çekecek.</translation>
    </message>
    <message>
        <source>Debited from the bank account.</source>
        <translation>Banka hesabından çekildi.</translation>
    </message>
</context>
<context>
    <name>PdfWriter</name>
    <message>
        <source>Rows: %1</source>
        <translation>Satır sayısı: %1</translation>
    </message>
    <message>
        <source>Page %1 of %2</source>
        <translation>Sayfa %1 / %2</translation>
    </message>
</context>
<context>
    <name>PeriodReport</name>
    <message>
        <source>Opening balance</source>
        <translation>Açılış bakiyesi</translation>
    </message>
    <message>
        <source>Sales</source>
        <translation>Satışlar</translation>
    </message>
    <message>
        <source>Refunds</source>
        <translation>İadeler</translation>
    </message>
    <message>
        <source>Disputes</source>
        <translation>İtirazlar</translation>
    </message>
    <message>
        <source>Fees</source>
        <translation>Komisyonlar</translation>
    </message>
    <message>
        <source>Reserves</source>
        <translation>Rezervler</translation>
    </message>
    <message>
        <source>Conversions</source>
        <translation>Döviz çevrimleri</translation>
    </message>
    <message>
        <source>Payouts</source>
        <translation>Hakedişler</translation>
    </message>
    <message>
        <source>Withdrawals</source>
        <translation>Para çekmeler</translation>
    </message>
    <message>
        <source>Transfers</source>
        <translation>Virmanlar</translation>
    </message>
    <message>
        <source>Funding and loans</source>
        <translation>Fonlama ve krediler</translation>
    </message>
    <message>
        <source>Other systems</source>
        <translation>Diğer sistemler</translation>
    </message>
    <message>
        <source>Adjustments</source>
        <translation>Düzeltmeler</translation>
    </message>
    <message>
        <source>Debts</source>
        <translation>Borçlar</translation>
    </message>
    <message>
        <source>Voided files</source>
        <translation>İptal edilen dosyalar</translation>
    </message>
    <message>
        <source>Closing balance</source>
        <translation>Kapanış bakiyesi</translation>
    </message>
    <message>
        <source>Held by the provider</source>
        <translation>Sağlayıcıda duran</translation>
    </message>
    <message>
        <source>Payouts in transit</source>
        <translation>Yoldaki hakedişler</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>Period</source>
        <translation>Dönem</translation>
    </message>
    <message>
        <source>Time zone</source>
        <translation>Saat dilimi</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Ledger day</source>
        <translation>Defter günü</translation>
    </message>
    <message>
        <source>Recorded</source>
        <translation>Kayıt zamanı</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Tür</translation>
    </message>
    <message>
        <source>Transaction</source>
        <translation>İşlem</translation>
    </message>
    <message>
        <source>Invoice or reference</source>
        <translation>Fatura veya referans</translation>
    </message>
    <message>
        <source>Payout</source>
        <translation>Hakediş</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>Gönderim</translation>
    </message>
    <message>
        <source>Due</source>
        <translation>Vade</translation>
    </message>
    <message>
        <source>Figure</source>
        <translation>Kalem</translation>
    </message>
    <message>
        <source>Entries</source>
        <translation>Hareket</translation>
    </message>
</context>
<context>
    <name>PreviewColumns</name>
    <message>
        <source>Line</source>
        <translation>Satır</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>Referans</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zaman</translation>
    </message>
    <message>
        <source>Original text</source>
        <translation>Dosyadaki metin</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Neden</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Tür</translation>
    </message>
</context>
<context>
    <name>Problem</name>
    <message>
        <source>Nothing was changed. Narrow the filter, or try again.</source>
        <translation>Değişiklik yapılmadı. Filtreyi daraltın veya yeniden deneyin.</translation>
    </message>
    <message>
        <source>Narrow the filter, or try again.</source>
        <translation>Filtreyi daraltın veya yeniden deneyin.</translation>
    </message>
    <message>
        <source>Search cancelled.</source>
        <translation>Arama iptal edildi.</translation>
    </message>
    <message>
        <source>The search reached its 5 s timeout.</source>
        <translation>Arama zaman aşımına uğradı (5 sn).</translation>
    </message>
    <message>
        <source>Your role cannot view this data.</source>
        <translation>Bu veriyi görüntüleme yetkiniz yok.</translation>
    </message>
    <message>
        <source>Ask an admin for access.</source>
        <translation>Yetki için yöneticinize başvurun.</translation>
    </message>
    <message>
        <source>The database connection was lost.</source>
        <translation>Veritabanı bağlantısı kesildi.</translation>
    </message>
    <message>
        <source>Nothing was changed. The data reloads when the connection returns.</source>
        <translation>Değişiklik yapılmadı. Bağlantı kurulunca veriler yeniden yüklenir.</translation>
    </message>
    <message>
        <source>The database query failed.</source>
        <translation>Veritabanı sorgusu başarısız oldu.</translation>
    </message>
    <message>
        <source>Nothing was changed. Details: %1</source>
        <translation>Değişiklik yapılmadı. Ayrıntı: %1</translation>
    </message>
    <message>
        <source>The database rejected a value as invalid or out of range.</source>
        <translation>Veritabanı, geçersiz veya sınır dışı bir değeri reddetti.</translation>
    </message>
</context>
<context>
    <name>ProblemFilter</name>
    <message>
        <source>Resolved</source>
        <translation>Sonuçlanan</translation>
    </message>
    <message>
        <source>Parked messages</source>
        <translation>Askıdaki mesajlar</translation>
    </message>
    <message>
        <source>Resolved cases</source>
        <translation>Çözülen vakalar</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>Filtre</translation>
    </message>
</context>
<context>
    <name>ProblemText</name>
    <message numerus="yes">
        <source>%n webhooks were not delivered</source>
        <translation>
            <numerusform>%n webhook iletilemedi</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n messages were not delivered</source>
        <translation>
            <numerusform>%n mesaj iletilemedi</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n Unknown refunds</source>
        <translation>
            <numerusform>%n Belirsiz iade</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n Unknown withdrawals</source>
        <translation>
            <numerusform>%n Belirsiz para çekme</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n payments without a response</source>
        <translation>
            <numerusform>%n ödeme yanıtsız kaldı</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n Unknown payments</source>
        <translation>
            <numerusform>%n Belirsiz ödeme</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 dk</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1 sa</translation>
    </message>
    <message>
        <source>%1 d</source>
        <translation>%1 g</translation>
    </message>
    <message>
        <source>Unknown payment</source>
        <translation>Belirsiz ödeme</translation>
    </message>
    <message>
        <source>Unknown payment, listed in a file</source>
        <translation>Belirsiz ödeme, dosyada var</translation>
    </message>
    <message>
        <source>Unknown payment, not in the file</source>
        <translation>Belirsiz ödeme, dosyada yok</translation>
    </message>
    <message>
        <source>Unknown refund</source>
        <translation>Belirsiz iade</translation>
    </message>
    <message>
        <source>Unknown refund, listed in a file</source>
        <translation>Belirsiz iade, dosyada var</translation>
    </message>
    <message>
        <source>Unknown refund, not in the file</source>
        <translation>Belirsiz iade, dosyada yok</translation>
    </message>
    <message>
        <source>Unknown withdrawal</source>
        <translation>Belirsiz para çekme</translation>
    </message>
    <message>
        <source>Unknown payment, probably charged</source>
        <translation>Belirsiz ödeme, çekilmiş olabilir</translation>
    </message>
    <message>
        <source>A charge probably belongs to a payment</source>
        <translation>Tahsilat bir ödemeye ait olabilir</translation>
    </message>
    <message>
        <source>Payout probably arrived</source>
        <translation>Hakediş gelmiş olabilir</translation>
    </message>
    <message>
        <source>Customer charged twice</source>
        <translation>Müşteriden iki kez tahsil edildi</translation>
    </message>
    <message>
        <source>Payout is late</source>
        <translation>Hakediş gecikti</translation>
    </message>
    <message>
        <source>Settlement file needs approval</source>
        <translation>Mutabakat dosyası onay bekliyor</translation>
    </message>
    <message>
        <source>Settlement file was quarantined</source>
        <translation>Mutabakat dosyası karantinada</translation>
    </message>
    <message>
        <source>A webhook was not delivered</source>
        <translation>Bir webhook iletilemedi</translation>
    </message>
    <message>
        <source>A message was not delivered</source>
        <translation>Bir mesaj iletilemedi</translation>
    </message>
    <message>
        <source>Refund failed</source>
        <translation>İade başarısız</translation>
    </message>
    <message>
        <source>Question from support</source>
        <translation>Destekten soru</translation>
    </message>
    <message>
        <source>Dispute</source>
        <translation>İtiraz</translation>
    </message>
    <message>
        <source>Dispute: %1</source>
        <translation>İtiraz: %1</translation>
    </message>
    <message>
        <source>%1 outage, %2 to %3</source>
        <translation>%1 kesintisi, %2 – %3</translation>
    </message>
    <message>
        <source>From support</source>
        <translation>Destekten</translation>
    </message>
    <message>
        <source>Case %1</source>
        <translation>Vaka %1</translation>
    </message>
    <message>
        <source>%1 late</source>
        <translation>%1 gecikti</translation>
    </message>
    <message>
        <source>%1 left</source>
        <translation>%1 kaldı</translation>
    </message>
    <message>
        <source>Overdue</source>
        <translation>Geciken</translation>
    </message>
    <message>
        <source>Due today</source>
        <translation>Son günü bugün</translation>
    </message>
    <message>
        <source>Later</source>
        <translation>Daha sonra</translation>
    </message>
    <message>
        <source>File layout is not confirmed</source>
        <translation>Dosya düzeni teyit edilmedi</translation>
    </message>
</context>
<context>
    <name>ProfileWords</name>
    <message>
        <source>save the profile %1</source>
        <translation>%1 profilini kaydetme</translation>
    </message>
    <message>
        <source>Built-in</source>
        <translation>Hazır</translation>
    </message>
    <message>
        <source>Valid</source>
        <translation>Geçerli</translation>
    </message>
    <message>
        <source>Invalid</source>
        <translation>Geçersiz</translation>
    </message>
    <message>
        <source>Not validated</source>
        <translation>Doğrulanmadı</translation>
    </message>
    <message>
        <source>Profile</source>
        <translation>Profil</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Açıklama</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Sürüm</translation>
    </message>
    <message>
        <source>Changed by</source>
        <translation>Değiştiren</translation>
    </message>
</context>
<context>
    <name>ProposalWords</name>
    <message numerus="yes">
        <source>%n payouts</source>
        <translation>
            <numerusform>%n hakediş</numerusform>
        </translation>
    </message>
    <message>
        <source>invoice %1</source>
        <translation>fatura %1</translation>
    </message>
    <message>
        <source>reject the match with %1</source>
        <translation>eşleştirmeyi reddetme (%1)</translation>
    </message>
    <message>
        <source>payout %1</source>
        <translation>hakediş %1</translation>
    </message>
</context>
<context>
    <name>ProviderEvidence</name>
    <message>
        <source>The provider reported it as pending (reference %1).</source>
        <translation>Sağlayıcı işlemi beklemede olarak bildirdi (referans %1).</translation>
    </message>
    <message>
        <source>The provider reported a different amount (reference %1).</source>
        <translation>Sağlayıcı farklı bir tutar bildirdi (referans %1).</translation>
    </message>
    <message>
        <source>The provider&apos;s response could not be posted (reference %1).</source>
        <translation>Sağlayıcının yanıtı muhasebeleştirilemedi (referans %1).</translation>
    </message>
    <message>
        <source>%1, line %2, lists %3 (reference %4).</source>
        <translation>%1 dosyasının %2. satırında %3 görünüyor (referans %4).</translation>
    </message>
    <message>
        <source>A settlement line of %1 probably is this refund (reference %2).</source>
        <translation>%1 tarihli bir mutabakat satırı büyük olasılıkla bu iade (referans %2).</translation>
    </message>
    <message>
        <source>A settlement line of %1 probably is this withdrawal (reference %2).</source>
        <translation>%1 tarihli bir mutabakat satırı büyük olasılıkla bu para çekme işlemi (referans %2).</translation>
    </message>
    <message>
        <source>A settlement line of %1 probably is this charge (reference %2).</source>
        <translation>%1 tarihli bir mutabakat satırı büyük olasılıkla bu tahsilat (referans %2).</translation>
    </message>
    <message>
        <source>%1, line %2, lists this charge as voided.</source>
        <translation>%1, satır %2, bu tahsilatı iptal edilmiş gösteriyor.</translation>
    </message>
    <message>
        <source>This invoice has another payment of %1, made on %2: %3.</source>
        <translation>Bu faturanın %2 tarihli, %1 tutarında başka bir ödemesi var: %3.</translation>
    </message>
    <message>
        <source>The file awaits approval.</source>
        <translation>Dosya onay bekliyor.</translation>
    </message>
    <message>
        <source>The line has not been applied yet.</source>
        <translation>Satır henüz uygulanmadı.</translation>
    </message>
    <message>
        <source>Its amount has already been posted as a difference.</source>
        <translation>Tutarı daha önce fark olarak muhasebeleştirildi.</translation>
    </message>
    <message>
        <source>This charge probably is the payment of invoice %1, which is %2.</source>
        <translation>Bu tahsilat büyük olasılıkla %1 faturasının ödemesi (durumu: %2).</translation>
    </message>
    <message>
        <source>This line may belong to %1, which has the same amount and is %2. If so, do not post it.</source>
        <translation>Bu satır aynı tutardaki %1 işlemine ait olabilir (durumu: %2). Öyleyse deftere işlemeyin.</translation>
    </message>
    <message>
        <source>On %1, the provider reported that it retried a refund of this payment and failed.</source>
        <translation>Sağlayıcı %1 tarihinde bu ödemenin bir iadesini yeniden denediğini ve denemenin başarısız olduğunu bildirdi.</translation>
    </message>
    <message>
        <source>On %1, the provider reported that it retried a refund of this payment and succeeded.</source>
        <translation>Sağlayıcı %1 tarihinde bu ödemenin bir iadesini yeniden denediğini ve denemenin başarılı olduğunu bildirdi.</translation>
    </message>
    <message>
        <source>%1 covers that period, but does not list this operation.</source>
        <translation>%1 o dönemi kapsıyor, ancak bu işlemi içermiyor.</translation>
    </message>
    <message>
        <source>The provider declined this completed payment, and then retracted the decline.</source>
        <translation>Sağlayıcı tamamlanmış bu ödemeyi reddetti, ardından reddi geri aldı.</translation>
    </message>
    <message>
        <source>The provider declined this payment after it was completed.</source>
        <translation>Sağlayıcı bu ödemeyi tamamlandıktan sonra reddetti.</translation>
    </message>
    <message>
        <source>%1, line %2, lists %3.</source>
        <translation>%1, satır %2: %3.</translation>
    </message>
</context>
<context>
    <name>ProviderFields</name>
    <message>
        <source>The API key, a colon, then the secret key.</source>
        <translation>API anahtarı, iki nokta üst üste ve gizli anahtar.</translation>
    </message>
    <message>
        <source>A secret or restricted key, such as sk_live_…</source>
        <translation>Gizli veya kısıtlı anahtar, örneğin sk_live_…</translation>
    </message>
    <message>
        <source>Sent as a Bearer token.</source>
        <translation>Bearer belirteci olarak gönderilir.</translation>
    </message>
    <message>
        <source>Leave empty to keep the current one.</source>
        <translation>Geçerli değeri korumak için boş bırakın.</translation>
    </message>
    <message>
        <source>Leave empty for none.</source>
        <translation>Yoksa boş bırakın.</translation>
    </message>
    <message>
        <source>Leave empty for %1.</source>
        <translation>%1 için boş bırakın.</translation>
    </message>
    <message>
        <source>This file cannot be read.</source>
        <translation>Bu dosya okunamıyor.</translation>
    </message>
    <message>
        <source>Select a PEM file of at most 64 KiB, with certificates only.</source>
        <translation>Yalnızca sertifika içeren, en fazla 64 KiB boyutunda bir PEM dosyası seçin.</translation>
    </message>
    <message>
        <source>Select a PEM file of at most 64 KiB, with the certificate and its private key.</source>
        <translation>Sertifikayı ve özel anahtarını içeren, en fazla 64 KiB boyutunda bir PEM dosyası seçin.</translation>
    </message>
    <message>
        <source>A secret has only ASCII characters, and no spaces.</source>
        <translation>Gizli anahtar yalnızca ASCII karakterlerden oluşur ve boşluk içermez.</translation>
    </message>
    <message>
        <source>Secrets cannot be stored until an engine is started with --secrets-key-file.</source>
        <translation>Bir motor --secrets-key-file ile başlatılana kadar gizli anahtarlar saklanamaz.</translation>
    </message>
    <message>
        <source>Ask iyzico&apos;s support to enable webhook signatures. Unsigned events are refused.</source>
        <translation>iyzico destek ekibinden webhook imzasını etkinleştirmesini isteyin. İmzasız olaylar reddedilir.</translation>
    </message>
</context>
<context>
    <name>RailEntries</name>
    <message>
        <source>Transactions</source>
        <translation>İşlemler</translation>
    </message>
    <message>
        <source>Books</source>
        <translation>Defterler</translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation>Metrikler</translation>
    </message>
    <message>
        <source>Setup</source>
        <translation>Tanımlar</translation>
    </message>
</context>
<context>
    <name>RangeExport</name>
    <message>
        <source>Export closed days</source>
        <translation>Kapalı günleri dışa aktar</translation>
    </message>
    <message>
        <source>One file for up to 366 days.</source>
        <translation>En fazla 366 gün için tek dosya.</translation>
    </message>
    <message>
        <source>Journal</source>
        <translation>Yevmiye</translation>
    </message>
    <message>
        <source>Detailed journal</source>
        <translation>Ayrıntılı yevmiye</translation>
    </message>
    <message>
        <source>Journal for hledger</source>
        <translation>hledger için yevmiye</translation>
    </message>
    <message>
        <source>Last day</source>
        <translation>Son gün</translation>
    </message>
    <message>
        <source>First day</source>
        <translation>İlk gün</translation>
    </message>
    <message>
        <source>Report</source>
        <translation>Rapor</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Dışa aktar…</translation>
    </message>
    <message>
        <source>Enter a first and a last day, at most 366 days in all.</source>
        <translation>İlk ve son günü girin; aralık en fazla 366 gün olabilir.</translation>
    </message>
    <message>
        <source>Trial balance</source>
        <translation>Mizan</translation>
    </message>
    <message>
        <source>Period report of all providers and merchants</source>
        <translation>Tüm sağlayıcı ve işyerlerinin dönem raporu</translation>
    </message>
    <message>
        <source>Chart of accounts</source>
        <translation>Hesap planı</translation>
    </message>
    <message>
        <source>Choose a readable CSV file of at most 64 KiB.</source>
        <translation>En fazla 64 KiB boyutunda, okunabilir bir CSV dosyası seçin.</translation>
    </message>
    <message>
        <source>Sum the days as one period</source>
        <translation>Günleri tek dönem olarak topla</translation>
    </message>
    <message>
        <source>Your chart of accounts (optional)</source>
        <translation>Hesap planınız (isteğe bağlı)</translation>
    </message>
</context>
<context>
    <name>Reasons</name>
    <message>
        <source>it is empty</source>
        <translation>değer boş</translation>
    </message>
    <message>
        <source>it is too long</source>
        <translation>değer çok uzun</translation>
    </message>
    <message>
        <source>it has two signs</source>
        <translation>iki işaret içeriyor</translation>
    </message>
    <message>
        <source>it begins with a zero</source>
        <translation>sıfırla başlıyor</translation>
    </message>
    <message>
        <source>more decimals than the currency has</source>
        <translation>ondalık basamak sayısı para birimi için fazla</translation>
    </message>
    <message>
        <source>%1 (%2 rows cannot be read)</source>
        <translation>%1 (%2 satır okunamıyor)</translation>
    </message>
    <message>
        <source>%1; import the original file, or map the columns and choose the format</source>
        <translation>%1; özgün dosyayı içe aktarın veya sütunları eşleyip biçimi seçin</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid amount: %2</source>
        <translation>&quot;%1&quot; geçerli bir tutar değil: %2</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an amount in %2: %3</source>
        <translation>&quot;%1&quot; geçerli bir %2 tutarı değil: %3</translation>
    </message>
    <message>
        <source>it does not begin with a digit</source>
        <translation>rakamla başlamıyor</translation>
    </message>
    <message>
        <source>its digits are not in groups of three</source>
        <translation>basamaklar üçerli gruplanmamış</translation>
    </message>
    <message>
        <source>it has an unexpected character or separator</source>
        <translation>beklenmeyen bir karakter veya ayırıcı içeriyor</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid date</source>
        <translation>&quot;%1&quot; geçerli bir tarih değil</translation>
    </message>
    <message>
        <source>the only balance in the file</source>
        <translation>dosyadaki tek bakiye</translation>
    </message>
    <message>
        <source>a balance outside the amount columns</source>
        <translation>tutar sütunlarının dışındaki bir bakiye</translation>
    </message>
    <message>
        <source>the rows after the last balance</source>
        <translation>son bakiyeden sonraki satırlar</translation>
    </message>
    <message>
        <source>the %1 rows from here on, which no total covers</source>
        <translation>bu satırdan itibaren hiçbir toplamın kapsamadığı %1 satırları</translation>
    </message>
    <message>
        <source>status</source>
        <translation>durum</translation>
    </message>
    <message>
        <source>direction</source>
        <translation>borç/alacak</translation>
    </message>
    <message>
        <source>type</source>
        <translation>işlem türü</translation>
    </message>
    <message>
        <source>currency</source>
        <translation>para birimi</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>line %1: %2</source>
        <translation>Satır %1: %2</translation>
    </message>
    <message>
        <source>column %1: %2</source>
        <translation>%1 sütunu: %2</translation>
    </message>
    <message>
        <source>sheet &quot;%1&quot;: %2</source>
        <translation>&quot;%1&quot; sayfası: %2</translation>
    </message>
    <message>
        <source>cell %1 %2</source>
        <translation>%1 hücresi %2</translation>
    </message>
    <message>
        <source>in a transaction detail: %1</source>
        <translation>İşlem ayrıntısında: %1</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1 veya %2</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>cannot read the file: %1</source>
        <translation>Dosya okunamıyor: %1</translation>
    </message>
    <message>
        <source>cannot read the gzip file: out of memory</source>
        <translation>gzip dosyası okunamıyor: bellek yetersiz</translation>
    </message>
    <message>
        <source>the gzip file is truncated</source>
        <translation>gzip dosyası eksik</translation>
    </message>
    <message>
        <source>the gzip file is damaged: %1</source>
        <translation>gzip dosyası bozuk: %1</translation>
    </message>
    <message>
        <source>the zip archive is damaged</source>
        <translation>Zip arşivi bozuk</translation>
    </message>
    <message>
        <source>the zip archive has no files</source>
        <translation>Zip arşivinde dosya yok</translation>
    </message>
    <message>
        <source>the zip archive has %1 entries; the limit is %2</source>
        <translation>Zip arşivinde %1 öğe var; sınır %2</translation>
    </message>
    <message>
        <source>the zip archive has a path that points outside it</source>
        <translation>Zip arşivinde arşiv dışını gösteren bir yol var</translation>
    </message>
    <message>
        <source>the zip archive has a password</source>
        <translation>Zip arşivi parola korumalı</translation>
    </message>
    <message>
        <source>a file in the zip archive cannot be unpacked</source>
        <translation>Zip arşivindeki bir dosya açılamıyor</translation>
    </message>
    <message>
        <source>this is not a regular file</source>
        <translation>Bu normal bir dosya değil</translation>
    </message>
    <message>
        <source>the file is empty</source>
        <translation>Dosya boş</translation>
    </message>
    <message>
        <source>the file is larger than %1 bytes</source>
        <translation>Dosya %1 bayt sınırını aşıyor</translation>
    </message>
    <message>
        <source>the unpacked content is larger than %1 bytes</source>
        <translation>Açılan içerik %1 bayt sınırını aşıyor</translation>
    </message>
    <message>
        <source>the file unpacks to more than %1 times its size</source>
        <translation>Dosya açıldığında boyutunun %1 katını aşıyor</translation>
    </message>
    <message>
        <source>a workbook or archive inside an archive cannot be read; unpack it first</source>
        <translation>Arşiv içindeki çalışma kitabı veya arşiv okunamaz; önce arşivden çıkarın</translation>
    </message>
    <message>
        <source>the archive&apos;s files need different profiles: %1 (%2) and %3 (%4); import them separately</source>
        <translation>Arşivdeki dosyalar farklı profiller gerektiriyor: %1 (%2) ve %3 (%4); ayrı ayrı içe aktarın</translation>
    </message>
    <message>
        <source>the archive&apos;s %1 total is too large</source>
        <translation>Arşivin %1 toplamı çok büyük</translation>
    </message>
    <message>
        <source>the line is longer than 1 MiB</source>
        <translation>Satır 1 MiB sınırını aşıyor</translation>
    </message>
    <message>
        <source>the text is not valid %1</source>
        <translation>Metin geçerli %1 kodlamasında değil</translation>
    </message>
    <message>
        <source>the workbook is protected by a password; save a copy without one</source>
        <translation>Çalışma kitabı parola korumalı; parolasız bir kopyasını kaydedin</translation>
    </message>
    <message>
        <source>The file is an Excel 97-2003 workbook (.xls); save it as .xlsx or CSV</source>
        <translation>Dosya Excel 97-2003 (.xls) biçiminde; .xlsx veya CSV olarak kaydedin</translation>
    </message>
    <message>
        <source>The file is an OpenDocument file (.ods); save it as .xlsx or CSV</source>
        <translation>Dosya OpenDocument (.ods) biçiminde; .xlsx veya CSV olarak kaydedin</translation>
    </message>
    <message>
        <source>The file is a binary workbook (.xlsb); save it as .xlsx or CSV</source>
        <translation>Dosya ikili çalışma kitabı (.xlsb) biçiminde; .xlsx veya CSV olarak kaydedin</translation>
    </message>
    <message>
        <source>The file is not an .xlsx workbook: it has no main document</source>
        <translation>Dosya bir .xlsx çalışma kitabı değil: ana belgesi yok</translation>
    </message>
    <message>
        <source>The file is not a complete .xlsx workbook: %1 is missing</source>
        <translation>.xlsx çalışma kitabı eksik: %1 bulunamadı</translation>
    </message>
    <message>
        <source>The file is an office document, but not an .xlsx workbook</source>
        <translation>Dosya bir ofis belgesi, ancak .xlsx çalışma kitabı değil</translation>
    </message>
    <message>
        <source>the workbook has more than %1 parts</source>
        <translation>Çalışma kitabında en çok %1 bölüm olabilir</translation>
    </message>
    <message>
        <source>the workbook has more than %1 sheets</source>
        <translation>Çalışma kitabında en çok %1 sayfa olabilir</translation>
    </message>
    <message>
        <source>the workbook has more than %1 cell styles</source>
        <translation>Çalışma kitabında en çok %1 hücre stili olabilir</translation>
    </message>
    <message>
        <source>the workbook has a cell of more than %1 bytes</source>
        <translation>Çalışma kitabında %1 bayt sınırını aşan bir hücre var</translation>
    </message>
    <message>
        <source>the workbook&apos;s shared strings are larger than %1 bytes; export a shorter period, or save the sheet as CSV</source>
        <translation>Çalışma kitabındaki metinler %1 bayt sınırını aşıyor; daha kısa bir dönemi dışa aktarın veya sayfayı CSV olarak kaydedin</translation>
    </message>
    <message>
        <source>the workbook has no visible worksheet</source>
        <translation>Çalışma kitabında görünür sayfa yok</translation>
    </message>
    <message>
        <source>the workbook has a DTD in %1, which is not allowed</source>
        <translation>Çalışma kitabının %1 bölümünde izin verilmeyen bir DTD var</translation>
    </message>
    <message>
        <source>the workbook is damaged (%1): %2</source>
        <translation>Çalışma kitabı bozuk (%1): %2</translation>
    </message>
    <message>
        <source>a name is longer than %1 bytes</source>
        <translation>Bir ad %1 bayt sınırını aşıyor</translation>
    </message>
    <message>
        <source>a sheet has no content</source>
        <translation>Bir sayfanın içeriği yok</translation>
    </message>
    <message>
        <source>a sheet has no unique name</source>
        <translation>Bir sayfanın adı boş veya mükerrer</translation>
    </message>
    <message>
        <source>the workbook has no visible sheet &quot;%1&quot;; its sheets are %2</source>
        <translation>Çalışma kitabında &quot;%1&quot; adlı görünür sayfa yok; mevcut sayfalar: %2</translation>
    </message>
    <message>
        <source>the sheet is empty</source>
        <translation>Sayfa boş</translation>
    </message>
    <message>
        <source>the workbook&apos;s visible sheets are empty</source>
        <translation>Çalışma kitabının görünür sayfaları boş</translation>
    </message>
    <message>
        <source>the sheet &quot;%1&quot; is not part of this import</source>
        <translation>&quot;%1&quot; sayfası bu içe aktarmaya dahil değil</translation>
    </message>
    <message>
        <source>a sheet was named, but the file is not an .xlsx workbook</source>
        <translation>Sayfa adı verildi, ancak dosya .xlsx çalışma kitabı değil</translation>
    </message>
    <message>
        <source>the profile %1 reads only the sheet &quot;%2&quot;; name this sheet to import it</source>
        <translation>%1 profili yalnızca &quot;%2&quot; sayfasını okur; bu sayfayı aktarmak için adını seçin</translation>
    </message>
    <message>
        <source>Several sheets can be imported: %1; select one at a time</source>
        <translation>Birden çok sayfa içe aktarılabilir: %1; her seferinde birini seçin</translation>
    </message>
    <message>
        <source>None of the sheets %1 can be read. %2</source>
        <translation>%1 sayfalarının hiçbiri okunamıyor. %2</translation>
    </message>
    <message>
        <source>the sheet has more than %1 rows</source>
        <translation>Sayfada en çok %1 satır olabilir</translation>
    </message>
    <message>
        <source>the row after row %1 is out of order</source>
        <translation>%1. satırdan sonraki satırın sırası hatalı</translation>
    </message>
    <message>
        <source>the cells of row %1 are out of order</source>
        <translation>%1. satırdaki hücrelerin sırası hatalı</translation>
    </message>
    <message>
        <source>is beyond the limit of %1 columns</source>
        <translation>%1 sütunluk sınırın dışında</translation>
    </message>
    <message>
        <source>makes its row larger than 1 MiB</source>
        <translation>ile satır 1 MiB sınırını aşıyor</translation>
    </message>
    <message>
        <source>has more than %1 bytes</source>
        <translation>%1 bayt sınırını aşıyor</translation>
    </message>
    <message>
        <source>has a formula without a saved result; open the workbook in a spreadsheet program and save it</source>
        <translation>sonucu kaydedilmemiş bir formül içeriyor; dosyayı bir tablo programında açıp kaydedin</translation>
    </message>
    <message>
        <source>refers to a text that the workbook does not contain</source>
        <translation>çalışma kitabında bulunmayan bir metne başvuruyor</translation>
    </message>
    <message>
        <source>is a number cell, but does not contain a number</source>
        <translation>sayı türünde, ancak sayı içermiyor</translation>
    </message>
    <message>
        <source>invalid XML: %1</source>
        <translation>Geçersiz XML: %1</translation>
    </message>
    <message>
        <source>a tag or text is larger than 1 MiB</source>
        <translation>Bir etiket veya metin 1 MiB sınırını aşıyor</translation>
    </message>
    <message>
        <source>elements are nested more than %1 deep</source>
        <translation>Öğeler %1 düzeyden fazla iç içe</translation>
    </message>
    <message>
        <source>the document has a DTD, which is not allowed</source>
        <translation>Belgede izin verilmeyen bir DTD var</translation>
    </message>
    <message>
        <source>the document has an entity reference, which is not allowed</source>
        <translation>Belgede izin verilmeyen bir varlık başvurusu var</translation>
    </message>
    <message>
        <source>the encoding &quot;%1&quot; is not supported</source>
        <translation>&quot;%1&quot; karakter kodlaması desteklenmiyor</translation>
    </message>
    <message>
        <source>a text is larger than 64 KiB</source>
        <translation>Bir metin 64 KiB sınırını aşıyor</translation>
    </message>
    <message>
        <source>the document is truncated</source>
        <translation>Belge eksik</translation>
    </message>
    <message>
        <source>No profile recognizes this file. If it is a table, map its columns</source>
        <translation>Bu dosyayı tanıyan bir profil yok. Dosya bir tabloysa sütunlarını eşleyin</translation>
    </message>
    <message>
        <source>No profile recognizes this file; the closest is %1, which also needs %2. If it is a table, map its columns</source>
        <translation>Bu dosyayı tanıyan bir profil yok; en yakını olan %1 için %2 sütunu da gerekli. Dosya bir tabloysa sütunlarını eşleyin</translation>
    </message>
    <message>
        <source>No profile recognizes this file (%1). If it is a table, map its columns</source>
        <translation>Bu dosyayı tanıyan bir profil yok (%1). Dosya bir tabloysa sütunlarını eşleyin</translation>
    </message>
    <message>
        <source>more than one profile fits the header (%1, %2); choose one</source>
        <translation>Başlığa birden çok profil uyuyor (%1, %2); birini seçin</translation>
    </message>
    <message>
        <source>there is no profile for %1</source>
        <translation>%1 biçimi için profil yok</translation>
    </message>
    <message>
        <source>there is no profile &quot;%1&quot;; use a .toml file or one of %2</source>
        <translation>&quot;%1&quot; adlı profil yok; bir .toml dosyası veya şunlardan birini kullanın: %2</translation>
    </message>
    <message>
        <source>the profile %1 cannot be read</source>
        <translation>%1 profili okunamıyor</translation>
    </message>
    <message>
        <source>the profile %1 does not read tables</source>
        <translation>%1 profili tablo okumaz</translation>
    </message>
    <message>
        <source>the file is not a table; only CSV files and workbooks have columns to map</source>
        <translation>Dosya bir tablo değil; yalnızca CSV dosyalarının ve çalışma kitaplarının sütunları eşlenebilir</translation>
    </message>
    <message>
        <source>the table has more than %1 columns</source>
        <translation>Tabloda en çok %1 sütun olabilir</translation>
    </message>
    <message>
        <source>Invalid TOML: %1</source>
        <translation>Geçersiz TOML: %1</translation>
    </message>
    <message>
        <source>%1 has the wrong type</source>
        <translation>%1 değerinin türü hatalı</translation>
    </message>
    <message>
        <source>%1 is out of range</source>
        <translation>%1 izin verilen aralığın dışında</translation>
    </message>
    <message>
        <source>%1 must be a string or a list of strings</source>
        <translation>%1 bir metin veya metin listesi olmalıdır</translation>
    </message>
    <message>
        <source>%1 must be a table</source>
        <translation>%1 bir tablo olmalıdır</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a known setting</source>
        <translation>&quot;%1&quot; bilinen bir ayar değil</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid %2</source>
        <translation>&quot;%1&quot;, %2 için geçerli bir değer değil</translation>
    </message>
    <message>
        <source>decimal must be &quot;.&quot; or &quot;,&quot;</source>
        <translation>decimal, &quot;.&quot; veya &quot;,&quot; olmalıdır</translation>
    </message>
    <message>
        <source>grouping and decimal must differ</source>
        <translation>grouping ve decimal farklı olmalıdır</translation>
    </message>
    <message>
        <source>%1: there is no column &quot;%2&quot;</source>
        <translation>%1: &quot;%2&quot; adlı sütun yok</translation>
    </message>
    <message>
        <source>key: &quot;%1&quot; is not a mapped reference column</source>
        <translation>key: &quot;%1&quot; eşlenmiş bir referans sütunu değil</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a line kind</source>
        <translation>&quot;%1&quot; geçerli bir satır türü değil</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is listed under two kinds</source>
        <translation>&quot;%1&quot; iki ayrı türde tanımlanmış</translation>
    </message>
    <message>
        <source>reversed_kinds needs a line kind on both sides</source>
        <translation>reversed_kinds için iki tarafta da bir satır türü gerekir</translation>
    </message>
    <message>
        <source>a control needs equals or prefix</source>
        <translation>Her control için equals veya prefix gerekir</translation>
    </message>
    <message>
        <source>%1 must be a cell number or a column name</source>
        <translation>%1 bir hücre numarası veya sütun adı olmalıdır</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must map to a currency code</source>
        <translation>&quot;%1&quot; bir para birimi koduna eşlenmelidir</translation>
    </message>
    <message>
        <source>a zone must be an offset in seconds</source>
        <translation>Saat dilimi, saniye cinsinden fark olarak yazılmalıdır</translation>
    </message>
    <message>
        <source>controls are written as [[control]]</source>
        <translation>Kontrol kayıtları [[control]] biçiminde yazılır</translation>
    </message>
    <message>
        <source>the charset &quot;%1&quot; is not supported</source>
        <translation>&quot;%1&quot; karakter kodlaması desteklenmiyor</translation>
    </message>
    <message>
        <source>cut_off must be a time of day such as &quot;23:00&quot;</source>
        <translation>cut_off, &quot;23:00&quot; gibi bir saat olmalıdır</translation>
    </message>
    <message>
        <source>separator must be a comma, a semicolon, a vertical bar or a tab</source>
        <translation>separator virgül, noktalı virgül, dikey çizgi veya sekme olmalıdır</translation>
    </message>
    <message>
        <source>rounding_minor must be 0 or 1</source>
        <translation>rounding_minor 0 veya 1 olmalıdır</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a currency</source>
        <translation>&quot;%1&quot; geçerli bir para birimi değil</translation>
    </message>
    <message>
        <source>columns.required must list the columns that identify the header</source>
        <translation>columns.required, başlığı tanımlayan sütunları listelemelidir</translation>
    </message>
    <message>
        <source>columns.required names %1, which has no column</source>
        <translation>columns.required içindeki %1 için sütun tanımlanmamış</translation>
    </message>
    <message>
        <source>set currency, or map a currency column</source>
        <translation>Para birimini (currency) belirtin veya bir para birimi sütunu eşleyin</translation>
    </message>
    <message>
        <source>without a type column, kinds.other must give the line kind</source>
        <translation>İşlem türü sütunu yoksa satır türü kinds.other ile belirtilmelidir</translation>
    </message>
    <message>
        <source>original_gross and original_currency must be set together</source>
        <translation>original_gross ve original_currency birlikte tanımlanmalıdır</translation>
    </message>
    <message>
        <source>the columns for the sign rule are missing</source>
        <translation>İşaret kuralının gerektirdiği sütunlar eksik</translation>
    </message>
    <message>
        <source>sign = &quot;letter&quot; needs a direction column</source>
        <translation>sign = &quot;letter&quot; için direction sütunu gerekir</translation>
    </message>
    <message>
        <source>the profile has no date format</source>
        <translation>Profilde tarih biçimi yok</translation>
    </message>
    <message>
        <source>no digit follows the decimal separator</source>
        <translation>ondalık ayırıcıdan sonra rakam yok</translation>
    </message>
    <message>
        <source>its exponent is not valid</source>
        <translation>üs değeri geçersiz</translation>
    </message>
    <message>
        <source>the amount is too large</source>
        <translation>Tutar çok büyük</translation>
    </message>
    <message>
        <source>%1; the cell&apos;s format may hide them, so round it in the workbook</source>
        <translation>%1; hücre biçimi basamakları gizliyor olabilir, tutarı çalışma kitabında yuvarlayın</translation>
    </message>
    <message>
        <source>%1 is ambiguous: it could be %2 or %3, and no other amount shows the decimal separator</source>
        <translation>%1 belirsiz: %2 veya %3 olabilir; ondalık ayırıcıyı gösteren başka bir tutar yok</translation>
    </message>
    <message>
        <source>%1 is ambiguous: it seems to have %2 as its decimal separator, where %3 is expected</source>
        <translation>%1 belirsiz: ondalık ayırıcı olarak %2 kullanılmış, ancak %3 bekleniyor</translation>
    </message>
    <message>
        <source>a comma</source>
        <translation>virgül</translation>
    </message>
    <message>
        <source>a point</source>
        <translation>nokta</translation>
    </message>
    <message>
        <source>the amount is missing</source>
        <translation>Tutar eksik</translation>
    </message>
    <message>
        <source>the amount is negative</source>
        <translation>Tutar negatif</translation>
    </message>
    <message>
        <source>%1 is negative, but the row is a %2</source>
        <translation>%1 negatif, ancak satırın türü %2</translation>
    </message>
    <message>
        <source>%1</source>
        <translation>%1</translation>
    </message>
    <message>
        <source>%1 is neither debit nor credit in this profile</source>
        <translation>%1 bu profilde borç veya alacak olarak tanımlı değil</translation>
    </message>
    <message>
        <source>%1 is ambiguous: a credit cannot be negative</source>
        <translation>%1 belirsiz: alacak tutarı negatif olamaz</translation>
    </message>
    <message>
        <source>%1 is ambiguous: some debits have a minus and others do not</source>
        <translation>%1 belirsiz: borç tutarlarının bazısı eksi işaretli, bazısı değil</translation>
    </message>
    <message>
        <source>%1 is a credit in a row that also has a debit</source>
        <translation>Satırda hem borç hem alacak (%1) var</translation>
    </message>
    <message>
        <source>gross %1 less fee %2 is not net %3</source>
        <translation>Brüt (%1) ile komisyonun (%2) farkı net tutarı (%3) vermiyor</translation>
    </message>
    <message>
        <source>not an ISO 4217 currency code in upper case</source>
        <translation>Büyük harfli bir ISO 4217 para birimi kodu değil</translation>
    </message>
    <message>
        <source>the amounts are in different currencies</source>
        <translation>Tutarların para birimleri farklı</translation>
    </message>
    <message>
        <source>%1 is not a known currency</source>
        <translation>%1 bilinen bir para birimi değil</translation>
    </message>
    <message>
        <source>%1 is in %2, but the row&apos;s currency is %3</source>
        <translation>%1 %2 cinsinden, ancak satırın para birimi %3</translation>
    </message>
    <message>
        <source>%1 is not the currency in the header of the amount column</source>
        <translation>%1, tutar sütununun başlığındaki para birimi değil</translation>
    </message>
    <message>
        <source>the currency is missing</source>
        <translation>Para birimi eksik</translation>
    </message>
    <message>
        <source>%1 in the format %2</source>
        <translation>%1 (beklenen biçim: %2)</translation>
    </message>
    <message>
        <source>&quot;%1&quot;: there is no such day</source>
        <translation>&quot;%1&quot;: takvimde böyle bir gün yok</translation>
    </message>
    <message>
        <source>&quot;%1&quot;: there is no such time</source>
        <translation>&quot;%1&quot;: saat geçersiz</translation>
    </message>
    <message>
        <source>the date is missing</source>
        <translation>Tarih eksik</translation>
    </message>
    <message>
        <source>%1 is ambiguous: its day and month are not in the order of the dates above it</source>
        <translation>%1 belirsiz: gün ve ay sırası önceki tarihlerden farklı</translation>
    </message>
    <message>
        <source>the date %1 is ambiguous: it could be %2 (day first) or %3 (month first)</source>
        <translation>%1 tarihi belirsiz: %2 (önce gün) veya %3 (önce ay) olabilir</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a time zone</source>
        <translation>&quot;%1&quot; geçerli bir saat dilimi değil</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is neither a day nor an interval</source>
        <translation>&quot;%1&quot; geçerli bir gün veya dönem değil</translation>
    </message>
    <message>
        <source>the period ends before it begins</source>
        <translation>Dönemin bitişi başlangıcından önce</translation>
    </message>
    <message>
        <source>this header lacks %1</source>
        <translation>Başlıkta eksik sütunlar: %1</translation>
    </message>
    <message>
        <source>no header of the profile %1 was found; missing columns: %2</source>
        <translation>%1 profilinin başlık satırı bulunamadı; eksik sütunlar: %2</translation>
    </message>
    <message>
        <source>a data row comes before the header</source>
        <translation>Başlıktan önce bir veri satırı var</translation>
    </message>
    <message>
        <source>the row has %1 cells, but the header has %2</source>
        <translation>Satırda %1, başlıkta %2 hücre var</translation>
    </message>
    <message>
        <source>the row has more than 1000 cells</source>
        <translation>Satırda en çok 1000 hücre olabilir</translation>
    </message>
    <message>
        <source>the row contains a NUL character</source>
        <translation>Satırda NUL karakteri var</translation>
    </message>
    <message>
        <source>a line follows the end-of-file record</source>
        <translation>Dosya sonu kaydından sonra satır var</translation>
    </message>
    <message>
        <source>an unquoted cell contains a quotation mark</source>
        <translation>Tırnaksız bir hücrede tırnak işareti var</translation>
    </message>
    <message>
        <source>text follows a closing quotation mark</source>
        <translation>Kapanan tırnaktan sonra metin var</translation>
    </message>
    <message>
        <source>a record is larger than 1 MiB; check for an unclosed quotation mark</source>
        <translation>Bir kayıt 1 MiB sınırını aşıyor; kapanmamış tırnak işareti olabilir</translation>
    </message>
    <message>
        <source>a quotation mark is not closed before the end of the file</source>
        <translation>Dosya, tırnak işareti kapanmadan bitiyor</translation>
    </message>
    <message>
        <source>the record type %1 is not in the profile</source>
        <translation>%1 kayıt türü profilde yok</translation>
    </message>
    <message>
        <source>the status %1 is not in the profile</source>
        <translation>%1 durumu profilde yok</translation>
    </message>
    <message>
        <source>the type %1 is not in the profile</source>
        <translation>%1 işlem türü profilde yok</translation>
    </message>
    <message>
        <source>the type %1 contradicts %2</source>
        <translation>%1 işlem türü %2 ile çelişiyor</translation>
    </message>
    <message>
        <source>the time zone %1 is not in the profile</source>
        <translation>%1 saat dilimi profilde yok</translation>
    </message>
    <message>
        <source>%1 is not a number of instalments</source>
        <translation>%1 geçerli bir taksit sayısı değil</translation>
    </message>
    <message>
        <source>there is no instalment %1 of %2</source>
        <translation>%2 taksitli işlemde %1. taksit olamaz</translation>
    </message>
    <message>
        <source>the reference %1 was damaged by a spreadsheet; import the original file</source>
        <translation>%1 referansı tablo programında bozulmuş; özgün dosyayı içe aktarın</translation>
    </message>
    <message>
        <source>the reference is longer than 512 characters</source>
        <translation>Referans 512 karakterden uzun</translation>
    </message>
    <message>
        <source>no column identifies the charges; export the file again with one of the columns %1</source>
        <translation>Tahsilatları tanımlayan bir sütun yok; dosyayı şu sütunlardan biriyle yeniden dışa aktarın: %1</translation>
    </message>
    <message>
        <source>Unknown column, not read: %1</source>
        <translation>Bilinmeyen sütun, okunmadı: %1</translation>
    </message>
    <message>
        <source>preamble value %1 may carry the %2; map it or ignore it</source>
        <translation>Başlığın üstündeki %1 değeri %2 bilgisi içeriyor olabilir; eşleyin veya yok sayın</translation>
    </message>
    <message>
        <source>Lines</source>
        <translation>Satır sayısı</translation>
    </message>
    <message>
        <source>Lines, %1</source>
        <translation>Satır sayısı, %1</translation>
    </message>
    <message>
        <source>gross</source>
        <translation>Brüt</translation>
    </message>
    <message>
        <source>gross credits</source>
        <translation>Brüt alacak</translation>
    </message>
    <message>
        <source>gross debits</source>
        <translation>Brüt borç</translation>
    </message>
    <message>
        <source>fee</source>
        <translation>Komisyon</translation>
    </message>
    <message>
        <source>fee credits</source>
        <translation>Komisyon alacağı</translation>
    </message>
    <message>
        <source>fee debits</source>
        <translation>Komisyon borcu</translation>
    </message>
    <message>
        <source>net</source>
        <translation>Net</translation>
    </message>
    <message>
        <source>net credits</source>
        <translation>Net alacak</translation>
    </message>
    <message>
        <source>net debits</source>
        <translation>Net borç</translation>
    </message>
    <message>
        <source>total</source>
        <translation>Toplam</translation>
    </message>
    <message>
        <source>Total (%1)</source>
        <translation>Toplam (%1)</translation>
    </message>
    <message>
        <source>gross %1, which no total covers</source>
        <translation>Toplamı beyan edilmeyen %1 brüt tutarı</translation>
    </message>
    <message>
        <source>payout %1</source>
        <translation>Hakediş %1</translation>
    </message>
    <message>
        <source>closing balance of %1</source>
        <translation>Kapanış bakiyesi, %1</translation>
    </message>
    <message>
        <source>balance carried forward of %1</source>
        <translation>Devreden bakiye, %1</translation>
    </message>
    <message>
        <source>running balance</source>
        <translation>Yürüyen bakiye</translation>
    </message>
    <message>
        <source>count of %1</source>
        <translation>%1 adedi</translation>
    </message>
    <message>
        <source>sum of %1</source>
        <translation>%1 toplamı</translation>
    </message>
    <message>
        <source>entries</source>
        <translation>Hareket</translation>
    </message>
    <message>
        <source>credits</source>
        <translation>Alacak</translation>
    </message>
    <message>
        <source>debits</source>
        <translation>Borç</translation>
    </message>
    <message>
        <source>control total of the %1</source>
        <translation>Kontrol toplamı (%1)</translation>
    </message>
    <message>
        <source>records of the %1</source>
        <translation>Kayıt sayısı (%1)</translation>
    </message>
    <message>
        <source>parts of the %1</source>
        <translation>Alt bölüm sayısı (%1)</translation>
    </message>
    <message>
        <source>file</source>
        <translation>dosya</translation>
    </message>
    <message>
        <source>group</source>
        <translation>grup</translation>
    </message>
    <message>
        <source>account</source>
        <translation>hesap</translation>
    </message>
    <message>
        <source>%1: declared %2, calculated %3</source>
        <translation>%1: beyan edilen %2, hesaplanan %3</translation>
    </message>
    <message>
        <source>%1 rows cannot be read</source>
        <translation>%1 satır okunamıyor</translation>
    </message>
    <message>
        <source>the file has no rows to import and no total</source>
        <translation>Dosyada içe aktarılacak satır veya toplam yok</translation>
    </message>
    <message>
        <source>the row is in %1, but its payment is in %2; export the file again with the columns %3</source>
        <translation>Satırın para birimi %1, ödemenin para birimi ise %2; dosyayı şu sütunlarla yeniden dışa aktarın: %3</translation>
    </message>
    <message>
        <source>the file has more than %1 empty lines</source>
        <translation>Dosyada %1 adetten fazla boş satır var</translation>
    </message>
    <message>
        <source>%1; the difference is in column %2, so map it as a fee or a reserve</source>
        <translation>%1; fark %2 sütununda. Bu sütunu komisyon veya bloke tutarı olarak eşleyin</translation>
    </message>
    <message>
        <source>the title %1 may state a status, so no row completes an Unknown payment or refund; map the columns and ignore it</source>
        <translation>%1 başlığı bir durum belirtiyor olabilir; bu yüzden hiçbir satır sonucu bilinmeyen bir ödemeyi veya iadeyi tamamlamaz. Sütunları eşleyin ve başlığı yok sayın</translation>
    </message>
    <message>
        <source>the file has no end record; it may be truncated</source>
        <translation>Dosya sonu kaydı yok; dosya eksik olabilir</translation>
    </message>
    <message>
        <source>the file declares two different periods</source>
        <translation>Dosyada iki farklı dönem belirtilmiş</translation>
    </message>
    <message>
        <source>a line is outside the file&apos;s period</source>
        <translation>Dosyanın dönemi dışında kalan bir satır var</translation>
    </message>
    <message>
        <source>the file has too many payouts to validate</source>
        <translation>Dosyada doğrulanamayacak kadar çok hakediş var</translation>
    </message>
    <message>
        <source>the file has more than 1000 payouts</source>
        <translation>Dosyada en çok 1000 hakediş olabilir</translation>
    </message>
    <message>
        <source>%1 differs from this payout&apos;s amount in line %2</source>
        <translation>%1, bu hakedişin %2. satırdaki tutarından farklı</translation>
    </message>
    <message>
        <source>a total is too large</source>
        <translation>Bir toplam çok büyük</translation>
    </message>
    <message>
        <source>%1 is not a count</source>
        <translation>%1 geçerli bir adet değil</translation>
    </message>
    <message>
        <source>a total cannot be read: %1</source>
        <translation>Bir toplam okunamıyor: %1</translation>
    </message>
    <message>
        <source>the running balance mixes two currencies</source>
        <translation>Yürüyen bakiyede iki farklı para birimi var</translation>
    </message>
    <message>
        <source>not checked: %1</source>
        <translation>Kontrol edilmedi: %1</translation>
    </message>
    <message>
        <source>%1 in the total row, column %2</source>
        <translation>toplam satırının %2 sütunundaki %1</translation>
    </message>
    <message>
        <source>the figures of record %1</source>
        <translation>%1 kaydındaki rakamlar</translation>
    </message>
    <message>
        <source>the other figures of record %1</source>
        <translation>%1 kaydındaki diğer rakamlar</translation>
    </message>
    <message>
        <source>%1 above the header</source>
        <translation>başlığın üstündeki %1</translation>
    </message>
    <message>
        <source>the sum of %1, which has no currency</source>
        <translation>%1 toplamı (para birimi belirtilmemiş)</translation>
    </message>
    <message>
        <source>the statement has entries that cannot be read</source>
        <translation>Ekstrede okunamayan hareketler var</translation>
    </message>
    <message>
        <source>a balance cannot be read: %1</source>
        <translation>Bir bakiye okunamıyor: %1</translation>
    </message>
    <message>
        <source>two %1 balances in the same currency differ</source>
        <translation>Aynı para birimindeki iki %1 bakiyesi farklı</translation>
    </message>
    <message>
        <source>the closing balance of %1 is not in the currency of the opening balance</source>
        <translation>%1 hesabının kapanış ve açılış bakiyeleri farklı para birimlerinde</translation>
    </message>
    <message>
        <source>%1 has no %2 balance</source>
        <translation>%1 için %2 bakiyesi yok</translation>
    </message>
    <message>
        <source>the statement has no %1 balance</source>
        <translation>Ekstrede %1 bakiyesi yok</translation>
    </message>
    <message>
        <source>opening</source>
        <translation>açılış</translation>
    </message>
    <message>
        <source>closing</source>
        <translation>kapanış</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is neither CRDT nor DBIT</source>
        <translation>&quot;%1&quot; geçersiz; CRDT veya DBIT olmalıdır</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid entry status</source>
        <translation>&quot;%1&quot; geçerli bir hareket durumu değil</translation>
    </message>
    <message>
        <source>an entry of %1 has details that total %2</source>
        <translation>%1 tutarlı hareketin ayrıntı toplamı %2</translation>
    </message>
    <message>
        <source>no message starts in the first MiB</source>
        <translation>İlk 1 MiB içinde mesaj bulunamadı</translation>
    </message>
    <message>
        <source>an entry is larger than 64 MiB</source>
        <translation>Bir hareket 64 MiB sınırını aşıyor</translation>
    </message>
    <message>
        <source>an entry has too many details</source>
        <translation>Bir harekette çok fazla ayrıntı var</translation>
    </message>
    <message>
        <source>the message &quot;%1&quot; is not supported; use camt.052, .053 or .054</source>
        <translation>&quot;%1&quot; mesajı desteklenmiyor; camt.052, .053 veya .054 kullanın</translation>
    </message>
    <message>
        <source>the namespace is %1, but the message is %2</source>
        <translation>Ad alanı %1, ancak mesaj türü %2</translation>
    </message>
    <message>
        <source>the message is one page of several</source>
        <translation>Mesaj, çok sayfalı bir ekstrenin yalnızca bir sayfası</translation>
    </message>
    <message>
        <source>this is not an ISO 20022 document</source>
        <translation>Dosya bir ISO 20022 belgesi değil</translation>
    </message>
    <message>
        <source>the message has no %1</source>
        <translation>Mesajda %1 öğesi yok</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid entry date</source>
        <translation>&quot;%1&quot; geçerli bir kayıt tarihi değil</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid balance</source>
        <translation>&quot;%1&quot; geçerli bir bakiye değil</translation>
    </message>
    <message>
        <source>a balance amount must not have a sign</source>
        <translation>Bakiye tutarı işaret içeremez</translation>
    </message>
    <message>
        <source>C, D, RC or RD must follow the dates</source>
        <translation>Tarihlerden sonra C, D, RC veya RD gelmelidir</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid transaction type</source>
        <translation>&quot;%1&quot; geçerli bir işlem türü değil</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid count and sum</source>
        <translation>&quot;%1&quot; geçerli bir adet ve toplam değil</translation>
    </message>
    <message>
        <source>a field is larger than 1 MiB</source>
        <translation>Bir alan 1 MiB sınırını aşıyor</translation>
    </message>
    <message>
        <source>:%1: is outside a message; :20: must come first</source>
        <translation>:%1: alanı mesaj dışında; önce :20: gelmelidir</translation>
    </message>
    <message>
        <source>:%1: cannot be read: %2</source>
        <translation>:%1: alanı okunamıyor: %2</translation>
    </message>
    <message>
        <source>a second :%1: in one message</source>
        <translation>Aynı mesajda ikinci bir :%1: alanı var</translation>
    </message>
    <message>
        <source>the file has too many accounts</source>
        <translation>Dosyada çok fazla hesap var</translation>
    </message>
    <message>
        <source>no earlier :60F: or :34F: gives the currency</source>
        <translation>Para birimini belirten :60F: veya :34F: alanı yok</translation>
    </message>
    <message>
        <source>the file ends without a message: there is no :20:</source>
        <translation>Dosyada mesaj yok: :20: alanı bulunamadı</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a BAI2 record code</source>
        <translation>&quot;%1&quot; geçerli bir BAI2 kayıt kodu değil</translation>
    </message>
    <message>
        <source>a record follows the file trailer</source>
        <translation>Dosya sonu kaydından sonra kayıt var</translation>
    </message>
    <message>
        <source>a continuation record has no record to continue</source>
        <translation>Devam kaydından önce ana kayıt yok</translation>
    </message>
    <message>
        <source>a record is larger than 1 MiB</source>
        <translation>Bir kayıt 1 MiB sınırını aşıyor</translation>
    </message>
    <message>
        <source>a second file begins before the first one ends</source>
        <translation>İlk dosya bitmeden ikinci bir dosya başlıyor</translation>
    </message>
    <message>
        <source>record %1 comes before the file header 01</source>
        <translation>%1 kaydı, 01 dosya başlığından önce geliyor</translation>
    </message>
    <message>
        <source>the file ends inside a group</source>
        <translation>Dosya, grup kapanmadan bitiyor</translation>
    </message>
    <message>
        <source>record %1 is outside a group</source>
        <translation>%1 kaydı bir grubun dışında</translation>
    </message>
    <message>
        <source>a group ends inside an account</source>
        <translation>Grup, hesap kapanmadan bitiyor</translation>
    </message>
    <message>
        <source>record %1 is outside an account</source>
        <translation>%1 kaydı bir hesabın dışında</translation>
    </message>
    <message>
        <source>a group begins inside another one</source>
        <translation>Önceki grup kapanmadan yeni bir grup başlıyor</translation>
    </message>
    <message>
        <source>an account begins inside another one</source>
        <translation>Önceki hesap kapanmadan yeni bir hesap başlıyor</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid funds type</source>
        <translation>&quot;%1&quot; geçerli bir fon türü değil</translation>
    </message>
    <message>
        <source>the type code &quot;%1&quot; is neither a debit nor a credit</source>
        <translation>&quot;%1&quot; işlem kodu borç veya alacak belirtmiyor</translation>
    </message>
    <message>
        <source>the %1 trailer is truncated</source>
        <translation>Kapanış kaydı (%1) eksik</translation>
    </message>
    <message>
        <source>the %1 trailer cannot be read</source>
        <translation>Kapanış kaydı (%1) okunamıyor</translation>
    </message>
    <message>
        <source>the file ends without a header 01</source>
        <translation>Dosyada 01 başlık kaydı yok</translation>
    </message>
    <message>
        <source>the file has no trailer 99; it is truncated</source>
        <translation>Dosyada 99 kapanış kaydı yok; dosya eksik</translation>
    </message>
    <message>
        <source>the file&apos;s payments belong to a provider other than %1</source>
        <translation>Dosyadaki ödemeler %1 dışında bir sağlayıcıya ait</translation>
    </message>
    <message>
        <source>there is no provider &quot;%1&quot;</source>
        <translation>&quot;%1&quot; adlı sağlayıcı yok</translation>
    </message>
    <message>
        <source>There are no providers yet; add one first</source>
        <translation>Henüz sağlayıcı tanımlanmamış; önce bir sağlayıcı ekleyin</translation>
    </message>
    <message>
        <source>Cannot detect the file&apos;s provider; select one of: %1</source>
        <translation>Dosyanın sağlayıcısı belirlenemedi; şunlardan birini seçin: %1</translation>
    </message>
    <message>
        <source>%1 has the same lines and is pending approval; approve or reject that file first</source>
        <translation>%1 aynı satırları içeriyor ve onay bekliyor; önce o dosyayı onaylayın veya reddedin</translation>
    </message>
    <message>
        <source>the file changed while it was read; import it again once it is complete</source>
        <translation>Dosya okunurken değişti; tamamlandıktan sonra yeniden içe aktarın</translation>
    </message>
    <message>
        <source>the file has %1 lines, but %2 were stored and %3 were duplicates</source>
        <translation>Dosyada %1 satır var, ancak %2 satır kaydedildi ve %3 satır mükerrer çıktı</translation>
    </message>
    <message>
        <source>none of its %1 charges matches a payment of %2; is it another provider&apos;s file?</source>
        <translation>Dosyadaki %1 tahsilatın hiçbiri %2 ödemeleriyle eşleşmiyor; dosya başka bir sağlayıcıya ait olabilir</translation>
    </message>
    <message>
        <source>the file has more than %1 lines; ask the provider for shorter periods</source>
        <translation>Dosya %1 satır sınırını aşıyor; sağlayıcıdan daha kısa dönemli dosyalar isteyin</translation>
    </message>
    <message>
        <source>the database connection was lost during the commit; import the file again, which is safe</source>
        <translation>Kayıt sırasında veritabanı bağlantısı kesildi; dosyayı yeniden içe aktarın, mükerrer kayıt oluşmaz</translation>
    </message>
    <message>
        <source>the database connection was lost before the commit; nothing was stored</source>
        <translation>Kayıttan önce veritabanı bağlantısı kesildi; hiçbir satır kaydedilmedi</translation>
    </message>
    <message>
        <source>the upload is no longer stored; upload the file again</source>
        <translation>Yüklenen dosya artık saklanmıyor; dosyayı yeniden yükleyin</translation>
    </message>
    <message>
        <source>cannot write %1: %2</source>
        <translation>%1 yazılamıyor: %2</translation>
    </message>
    <message>
        <source>cannot write a temporary file: %1</source>
        <translation>Geçici dosya yazılamıyor: %1</translation>
    </message>
    <message>
        <source>cannot set the time of a temporary file: %1</source>
        <translation>Geçici dosyanın zamanı ayarlanamıyor: %1</translation>
    </message>
    <message>
        <source>no engine finished the job in %1 attempts</source>
        <translation>İş %1 denemede tamamlanamadı</translation>
    </message>
    <message>
        <source>The file is an HTML page, whatever its name; open it in a spreadsheet program and save it as .xlsx or CSV</source>
        <translation>Dosya, adı ne olursa olsun bir HTML sayfası; Excel gibi bir programda açıp .xlsx veya CSV olarak kaydedin</translation>
    </message>
    <message>
        <source>The file is an Excel 2003 XML spreadsheet; save it as .xlsx or CSV</source>
        <translation>Dosya bir Excel 2003 XML tablosu; .xlsx veya CSV olarak kaydedin</translation>
    </message>
    <message>
        <source>%1 files are not supported; export CSV, .xlsx, camt.053, MT940 or BAI2 instead</source>
        <translation>%1 dosyaları desteklenmiyor; CSV, .xlsx, camt.053, MT940 veya BAI2 olarak dışa aktarın</translation>
    </message>
    <message>
        <source>the value date %1 is before its sale on %2, so the dates may have the month first</source>
        <translation>%1 valör tarihi, %2 tarihli satıştan önce; tarihlerde ay önce yazılmış olabilir</translation>
    </message>
    <message>
        <source>column %1 has values that the profile does not read, so no row completes an Unknown payment or refund; map it or ignore it</source>
        <translation>%1 sütununda profilin okumadığı değerler var; bu yüzden hiçbir satır sonucu belirsiz bir ödemeyi veya iadeyi tamamlamaz. Sütunu eşleyin veya yok sayın</translation>
    </message>
    <message>
        <source>several fields are on one line; export the file with ordinary line ends</source>
        <translation>Birden fazla alan aynı satırda; dosyayı normal satır sonlarıyla dışa aktarın</translation>
    </message>
    <message>
        <source>column %1 has an amount or a rate that is not read (%2)</source>
        <translation>%1 sütununda okunmayan bir tutar veya oran var (%2)</translation>
    </message>
    <message>
        <source>column %1 has a date that is not read (%2)</source>
        <translation>%1 sütununda okunmayan bir tarih var (%2)</translation>
    </message>
    <message>
        <source>column %1 has a value that is not in the profile (%2)</source>
        <translation>%1 sütununda profilde olmayan bir değer var (%2)</translation>
    </message>
    <message>
        <source>column %1 has a value that contradicts how the row is read (%2)</source>
        <translation>%1 sütununda satırın okunuşuyla çelişen bir değer var (%2)</translation>
    </message>
    <message>
        <source>column %1 is read as an amount (%2), although the profile spells its name differently</source>
        <translation>%1 sütunu tutar olarak okunuyor (%2), ancak adı profilde farklı yazılmış</translation>
    </message>
    <message>
        <source>the sales have no reference or fee, so with column %1 this may be a bank statement</source>
        <translation>satışların referansı ve komisyonu yok; %1 sütunuyla bu dosya bir banka ekstresi olabilir</translation>
    </message>
    <message>
        <source>gross less net (%1) is read as a fee, although no column says what it is</source>
        <translation>brüt ile net arasındaki fark (%1) komisyon olarak okunuyor, ancak ne olduğunu belirten bir sütun yok</translation>
    </message>
    <message>
        <source>%1; map the columns, or confirm the layout</source>
        <translation>%1; sütunları eşleyin veya düzeni teyit edin</translation>
    </message>
    <message>
        <source>%1 (open questions: %2)</source>
        <translation>%1 (açık soru sayısı: %2)</translation>
    </message>
    <message>
        <source>layout not confirmed: %1</source>
        <translation>düzen teyit edilmedi: %1</translation>
    </message>
    <message>
        <source>layout confirmed: %1</source>
        <translation>düzen teyit edildi: %1</translation>
    </message>
</context>
<context>
    <name>RecordLink</name>
    <message>
        <source>Open withdrawal</source>
        <translation>Para çekmeyi aç</translation>
    </message>
    <message>
        <source>Open transfer</source>
        <translation>Virmanı aç</translation>
    </message>
    <message>
        <source>Open payment</source>
        <translation>Ödemeyi aç</translation>
    </message>
    <message>
        <source>Open refund</source>
        <translation>İadeyi aç</translation>
    </message>
</context>
<context>
    <name>RecordModel</name>
    <message>
        <source>loading</source>
        <translation>yükleniyor</translation>
    </message>
    <message>
        <source>could not be loaded</source>
        <translation>yüklenemedi</translation>
    </message>
</context>
<context>
    <name>RecordSearch</name>
    <message>
        <source>ID</source>
        <translation>Kimlik</translation>
    </message>
    <message>
        <source>idempotency key</source>
        <translation>idempotency anahtarı</translation>
    </message>
    <message>
        <source>invoice</source>
        <translation>fatura</translation>
    </message>
    <message>
        <source>capture or cancellation</source>
        <translation>provizyon kapama veya iptal</translation>
    </message>
    <message>
        <source>ledger transaction</source>
        <translation>muhasebe işlemi</translation>
    </message>
    <message>
        <source>provider reference</source>
        <translation>sağlayıcı referansı</translation>
    </message>
    <message>
        <source>metadata</source>
        <translation>üst veri</translation>
    </message>
    <message>
        <source>destination</source>
        <translation>alıcı hesap</translation>
    </message>
    <message>
        <source>duplicated by this key</source>
        <translation>bu anahtarla yinelendi</translation>
    </message>
    <message>
        <source>reference in a case</source>
        <translation>vakadaki referans</translation>
    </message>
    <message>
        <source>settlement line</source>
        <translation>mutabakat satırı</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>referans</translation>
    </message>
    <message>
        <source>Payout %1</source>
        <translation>Hakediş %1</translation>
    </message>
    <message>
        <source>case number</source>
        <translation>vaka numarası</translation>
    </message>
    <message>
        <source>bank reference</source>
        <translation>banka referansı</translation>
    </message>
    <message>
        <source>order number</source>
        <translation>sipariş numarası</translation>
    </message>
    <message>
        <source>authorization code</source>
        <translation>provizyon kodu</translation>
    </message>
</context>
<context>
    <name>ReferenceFields</name>
    <message>
        <source>References, one per line</source>
        <translation>Referanslar (her satıra bir tane)</translation>
    </message>
    <message>
        <source>The list has %1 references. One request takes at most %2.</source>
        <translation>Listede %1 referans var. Bir talep en fazla %2 referans alır.</translation>
    </message>
    <message>
        <source>The list has several columns. Paste only the column of references.</source>
        <translation>Listede birden çok sütun var. Yalnızca referans sütununu yapıştırın.</translation>
    </message>
    <message>
        <source>A line is longer than %1 characters.</source>
        <translation>Bir satır %1 karakterden uzun.</translation>
    </message>
    <message>
        <source>IDs, or the invoices, keys or provider references of payments.</source>
        <translation>Kimlikler ya da ödemelerin fatura, anahtar veya sağlayıcı referansları.</translation>
    </message>
</context>
<context>
    <name>RefusalCause</name>
    <message>
        <source>No idempotency key</source>
        <translation>Idempotency anahtarı yok</translation>
    </message>
    <message>
        <source>Invalid idempotency key</source>
        <translation>Geçersiz idempotency anahtarı</translation>
    </message>
    <message>
        <source>Expired idempotency key</source>
        <translation>Süresi dolmuş idempotency anahtarı</translation>
    </message>
    <message>
        <source>Invalid request</source>
        <translation>Geçersiz istek</translation>
    </message>
    <message>
        <source>Invalid amount</source>
        <translation>Geçersiz tutar</translation>
    </message>
    <message>
        <source>Invalid currency</source>
        <translation>Geçersiz para birimi</translation>
    </message>
    <message>
        <source>No API key</source>
        <translation>API anahtarı yok</translation>
    </message>
    <message>
        <source>Not permitted</source>
        <translation>İzin yok</translation>
    </message>
    <message>
        <source>Account or payment not found</source>
        <translation>Hesap ya da ödeme bulunamadı</translation>
    </message>
    <message>
        <source>Request too large</source>
        <translation>İstek çok büyük</translation>
    </message>
    <message>
        <source>Not JSON</source>
        <translation>JSON değil</translation>
    </message>
    <message>
        <source>Not refundable</source>
        <translation>İade edilemez</translation>
    </message>
    <message>
        <source>Refund too large</source>
        <translation>İade tutarı fazla</translation>
    </message>
    <message>
        <source>Rate limit exceeded</source>
        <translation>Hız sınırı aşıldı</translation>
    </message>
    <message>
        <source>Internal error</source>
        <translation>İç hata</translation>
    </message>
    <message>
        <source>Engine overloaded</source>
        <translation>Motor aşırı yüklü</translation>
    </message>
    <message>
        <source>Database unavailable</source>
        <translation>Veritabanına ulaşılamıyor</translation>
    </message>
    <message>
        <source>Provider unavailable</source>
        <translation>Sağlayıcıya ulaşılamıyor</translation>
    </message>
    <message>
        <source>Engine shutting down</source>
        <translation>Motor kapanıyor</translation>
    </message>
    <message>
        <source>Wrong payment status</source>
        <translation>Ödeme durumu uygun değil</translation>
    </message>
    <message>
        <source>Capture too large</source>
        <translation>Kapama tutarı fazla</translation>
    </message>
    <message>
        <source>Paused after a restore</source>
        <translation>Geri yükleme sonrası duraklatıldı</translation>
    </message>
</context>
<context>
    <name>Report</name>
    <message>
        <source>Time</source>
        <translation>Zaman</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Tür</translation>
    </message>
    <message>
        <source>Transaction</source>
        <translation>İşlem kimliği</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>Hesap</translation>
    </message>
    <message>
        <source>Debit</source>
        <translation>Borç</translation>
    </message>
    <message>
        <source>Credit</source>
        <translation>Alacak</translation>
    </message>
    <message>
        <source>Balance</source>
        <translation>Bakiye</translation>
    </message>
    <message>
        <source>Case</source>
        <translation>Vaka</translation>
    </message>
    <message>
        <source>Refunded</source>
        <translation>İade tutarı</translation>
    </message>
    <message>
        <source>Written off</source>
        <translation>Zarar tutarı</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Gerekçe</translation>
    </message>
    <message>
        <source>Requester</source>
        <translation>Talep eden</translation>
    </message>
    <message>
        <source>Approvers</source>
        <translation>Onaycılar</translation>
    </message>
    <message>
        <source>Day</source>
        <translation>Gün</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Payments</source>
        <translation>Ödeme adedi</translation>
    </message>
    <message>
        <source>Charged</source>
        <translation>Tahsilat tutarı</translation>
    </message>
    <message>
        <source>Matched</source>
        <translation>Eşleşen adet</translation>
    </message>
    <message>
        <source>Matched amount</source>
        <translation>Eşleşen tutar</translation>
    </message>
    <message>
        <source>Unmatched amount</source>
        <translation>Eşleşmeyen tutar</translation>
    </message>
    <message>
        <source>Open cases</source>
        <translation>Açık vaka</translation>
    </message>
    <message>
        <source>At risk</source>
        <translation>Riskli tutar</translation>
    </message>
    <message>
        <source>Trial balance</source>
        <translation>Mizan</translation>
    </message>
    <message>
        <source>Account statement</source>
        <translation>Hesap ekstresi</translation>
    </message>
    <message>
        <source>Daily reconciliation</source>
        <translation>Günlük mutabakat</translation>
    </message>
    <message>
        <source>The entries of one account, with opening, running and closing balances.</source>
        <translation>Bir hesabın hareketleri; devreden, ara ve kapanış bakiyeleriyle.</translation>
    </message>
    <message>
        <source>Each day&apos;s completed payments, compared with the settlement files.</source>
        <translation>Her günün tamamlanan ödemeleri ile mutabakat dosyalarının karşılaştırması.</translation>
    </message>
    <message>
        <source>Period</source>
        <translation>Dönem</translation>
    </message>
    <message>
        <source>Time zone</source>
        <translation>Saat dilimi</translation>
    </message>
    <message>
        <source>Adjusted</source>
        <translation>Düzeltilen</translation>
    </message>
    <message>
        <source>Refunds and adjustments</source>
        <translation>İadeler ve düzeltmeler</translation>
    </message>
    <message>
        <source>Posted refunds, write-offs, adjustments and chargebacks, with their approvers.</source>
        <translation>Muhasebeleştirilen iadeler, zarar kayıtları, düzeltmeler ve ters ibrazlar; onaycılarıyla.</translation>
    </message>
    <message>
        <source>Invoice or reference</source>
        <translation>Fatura veya referans</translation>
    </message>
    <message>
        <source>Settlement file %1</source>
        <translation>Mutabakat dosyası %1</translation>
    </message>
    <message>
        <source>Automatic</source>
        <translation>Otomatik</translation>
    </message>
    <message>
        <source>Period report</source>
        <translation>Dönem raporu</translation>
    </message>
    <message>
        <source>Sales, refunds, fees and payouts of a provider or a merchant.</source>
        <translation>Bir sağlayıcının veya işyerinin satışları, iadeleri, komisyonları ve hakedişleri.</translation>
    </message>
    <message>
        <source>Opening balance, debits, credits and closing balance of each account code.</source>
        <translation>Her hesap kodunun açılış bakiyesi, borç, alacak ve kapanış bakiyesi.</translation>
    </message>
</context>
<context>
    <name>RequestColumns</name>
    <message>
        <source>Needs a second approval</source>
        <translation>İkinci onayı bekliyor</translation>
    </message>
</context>
<context>
    <name>RequestExport</name>
    <message>
        <source>ID</source>
        <translation>Kimlik</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>İşlem</translation>
    </message>
    <message>
        <source>Object</source>
        <translation>Nesne</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Requester</source>
        <translation>Talep eden</translation>
    </message>
    <message>
        <source>Requested at</source>
        <translation>Talep zamanı</translation>
    </message>
    <message>
        <source>Expires at</source>
        <translation>Son geçerlilik</translation>
    </message>
    <message>
        <source>Approvals required</source>
        <translation>Gereken onay</translation>
    </message>
    <message>
        <source>Approvals given</source>
        <translation>Verilen onay</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
</context>
<context>
    <name>ReservationColumns</name>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Invoice or reference</source>
        <translation>Fatura veya referans</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Başlangıç</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>Why it is reserved</source>
        <translation>Bloke nedeni</translation>
    </message>
</context>
<context>
    <name>RevisionText</name>
    <message>
        <source>Corrected on %1 after a later report from the provider: %2, %3.</source>
        <translation>Sağlayıcının sonraki bildirimi üzerine %1 tarihinde düzeltildi: %2, %3.</translation>
    </message>
    <message>
        <source>%1 is in doubt, and is held on account %2 until the case ends.</source>
        <translation>%1 şüpheli ve vaka bitene kadar %2 numaralı hesapta bloke.</translation>
    </message>
    <message>
        <source>%1 is in doubt. %2 is held on account %3, and later credits are held too.</source>
        <translation>%1 şüpheli. %3 numaralı hesapta %2 bloke; sonraki girişler de bloke edilir.</translation>
    </message>
    <message>
        <source>it was paid</source>
        <translation>ödendi</translation>
    </message>
    <message>
        <source>another amount</source>
        <translation>farklı bir tutar</translation>
    </message>
    <message>
        <source>it was paid under another reference</source>
        <translation>başka bir referansla ödendi</translation>
    </message>
    <message>
        <source>it was declined</source>
        <translation>reddedildi</translation>
    </message>
    <message>
        <source>it was canceled</source>
        <translation>iptal edildi</translation>
    </message>
    <message>
        <source>a refund that Tekil did not request</source>
        <translation>Tekil’in istemediği bir iade</translation>
    </message>
    <message>
        <source>it was not found</source>
        <translation>bulunamadı</translation>
    </message>
    <message>
        <source>an authorization</source>
        <translation>bir provizyon</translation>
    </message>
    <message>
        <source>a second authorization</source>
        <translation>ikinci bir provizyon</translation>
    </message>
    <message>
        <source>the dispute is lost</source>
        <translation>itiraz kaybedildi</translation>
    </message>
    <message>
        <source>a second chargeback</source>
        <translation>ikinci bir ters ibraz</translation>
    </message>
    <message>
        <source>An outdated report from %1 changed nothing</source>
        <translation>%1 eski bir durum bildirdi; hiçbir şey değişmedi</translation>
    </message>
    <message>
        <source>%1 confirms the record: %2</source>
        <translation>%1 kaydı doğruluyor: %2</translation>
    </message>
    <message>
        <source>%1 contradicts the record: %2</source>
        <translation>%1 kayıtla çelişiyor: %2</translation>
    </message>
    <message>
        <source>Outcome corrected: %1</source>
        <translation>Sonuç düzeltildi: %1</translation>
    </message>
    <message>
        <source>Not sent, because the account owes money</source>
        <translation>Hesabın borcu olduğu için gönderilmedi</translation>
    </message>
    <message>
        <source>Not sent, because a case holds the account&apos;s money</source>
        <translation>Bir vaka hesaptaki parayı bloke ettiği için gönderilmedi</translation>
    </message>
    <message>
        <source>Not sent, because the merchant may no longer send it</source>
        <translation>İşyerinin artık gönderme izni olmadığı için gönderilmedi</translation>
    </message>
    <message>
        <source>Not sent, because its reference was paid after all</source>
        <translation>Referansının ödendiği anlaşıldığı için gönderilmedi</translation>
    </message>
    <message>
        <source>Not sent, because the payment has too little left to refund</source>
        <translation>Ödemede iade edilebilecek yeterli tutar kalmadığı için gönderilmedi</translation>
    </message>
</context>
<context>
    <name>Roles</name>
    <message>
        <source>Support</source>
        <translation>Destek</translation>
    </message>
    <message>
        <source>Operations</source>
        <translation>Operasyon</translation>
    </message>
    <message>
        <source>Finance</source>
        <translation>Finans</translation>
    </message>
    <message>
        <source>Auditor</source>
        <translation>Denetçi</translation>
    </message>
    <message>
        <source>Admin</source>
        <translation>Yönetici</translation>
    </message>
    <message>
        <source>views masked data</source>
        <translation>maskeli verileri görüntüler</translation>
    </message>
    <message>
        <source>handles Unknown payments, makes requests</source>
        <translation>belirsiz ödemeleri inceler, talep oluşturur</translation>
    </message>
    <message>
        <source>approves others&apos; requests</source>
        <translation>başkalarının taleplerini onaylar</translation>
    </message>
    <message>
        <source>views all data, verifies the ledger</source>
        <translation>tüm verileri görür, defteri doğrular</translation>
    </message>
    <message>
        <source>manages setup, cannot approve</source>
        <translation>tanımları yönetir, onay veremez</translation>
    </message>
</context>
<context>
    <name>SetupChanges</name>
    <message>
        <source>Add merchant</source>
        <translation>İşyeri ekle</translation>
    </message>
    <message>
        <source>Edit merchant</source>
        <translation>İşyerini düzenle</translation>
    </message>
    <message>
        <source>Enable merchant</source>
        <translation>İşyerini etkinleştir</translation>
    </message>
    <message>
        <source>Disable merchant</source>
        <translation>İşyerini devre dışı bırak</translation>
    </message>
    <message>
        <source>Rotate API key</source>
        <translation>API anahtarını yenile</translation>
    </message>
    <message>
        <source>Revoke previous keys</source>
        <translation>Eski anahtarları iptal et</translation>
    </message>
    <message>
        <source>Revoke all keys</source>
        <translation>Tüm anahtarları iptal et</translation>
    </message>
    <message>
        <source>Add provider</source>
        <translation>Sağlayıcı ekle</translation>
    </message>
    <message>
        <source>Edit provider</source>
        <translation>Sağlayıcıyı düzenle</translation>
    </message>
    <message>
        <source>Enable provider</source>
        <translation>Sağlayıcıyı etkinleştir</translation>
    </message>
    <message>
        <source>Disable provider</source>
        <translation>Sağlayıcıyı devre dışı bırak</translation>
    </message>
    <message>
        <source>Rotate event secret</source>
        <translation>Bildirim anahtarını yenile</translation>
    </message>
    <message>
        <source>Add webhook</source>
        <translation>Webhook ekle</translation>
    </message>
    <message>
        <source>Edit webhook</source>
        <translation>Webhook&apos;u düzenle</translation>
    </message>
    <message>
        <source>Rotate signing secret</source>
        <translation>İmza anahtarını yenile</translation>
    </message>
    <message>
        <source>Remove webhook</source>
        <translation>Webhook&apos;u kaldır</translation>
    </message>
    <message>
        <source>Open account</source>
        <translation>Hesap aç</translation>
    </message>
    <message>
        <source>Rename account</source>
        <translation>Hesap adını değiştir</translation>
    </message>
    <message>
        <source>Close account</source>
        <translation>Hesabı kapat</translation>
    </message>
    <message>
        <source>Add funds</source>
        <translation>Bakiye yükle</translation>
    </message>
    <message>
        <source>Add operator</source>
        <translation>Operatör ekle</translation>
    </message>
    <message>
        <source>Add existing login</source>
        <translation>Mevcut kullanıcıyı ekle</translation>
    </message>
    <message>
        <source>Change role</source>
        <translation>Rolü değiştir</translation>
    </message>
    <message>
        <source>Reset password</source>
        <translation>Parolayı sıfırla</translation>
    </message>
    <message>
        <source>Enable operator</source>
        <translation>Operatörü etkinleştir</translation>
    </message>
    <message>
        <source>Disable operator</source>
        <translation>Operatörü devre dışı bırak</translation>
    </message>
    <message>
        <source>Change limit</source>
        <translation>Limiti değiştir</translation>
    </message>
    <message>
        <source>Alarm threshold: %1</source>
        <translation>Alarm eşiği: %1</translation>
    </message>
    <message>
        <source>%1: two approvals above</source>
        <translation>%1: iki onaycı eşiği</translation>
    </message>
    <message>
        <source>%1: approval limit</source>
        <translation>%1: onay limiti</translation>
    </message>
    <message>
        <source>%1: request expires after</source>
        <translation>%1: talep geçerlilik süresi</translation>
    </message>
    <message>
        <source>Pause between manual status inquiries</source>
        <translation>Manuel durum sorguları arasındaki süre</translation>
    </message>
    <message>
        <source>Manual status inquiries per minute</source>
        <translation>Dakikadaki manuel durum sorgusu sayısı</translation>
    </message>
    <message>
        <source>No limit</source>
        <translation>Limitsiz</translation>
    </message>
    <message>
        <source>Check this value: %1</source>
        <translation>Bu değeri kontrol edin: %1</translation>
    </message>
    <message>
        <source>Open payments may be sent again. If the provider does not know them, customers are charged twice.</source>
        <translation>Açık ödemeler yeniden gönderilebilir. Sağlayıcı bunları tanımazsa mükerrer tahsilat oluşur.</translation>
    </message>
    <message>
        <source>Open payments will not be sent again, and may need to be resolved manually.</source>
        <translation>Açık ödemeler yeniden gönderilmeyecek; manuel sonuçlandırılmaları gerekebilir.</translation>
    </message>
    <message>
        <source>Grant account access</source>
        <translation>Hesap yetkisi ver</translation>
    </message>
    <message>
        <source>Revoke account access</source>
        <translation>Hesap yetkisini kaldır</translation>
    </message>
    <message>
        <source>Test connection</source>
        <translation>Bağlantıyı sına</translation>
    </message>
    <message>
        <source>Grant provider access</source>
        <translation>Sağlayıcı yetkisi ver</translation>
    </message>
    <message>
        <source>Revoke provider access</source>
        <translation>Sağlayıcı yetkisini kaldır</translation>
    </message>
    <message>
        <source>Erase customer</source>
        <translation>Müşteriyi sil</translation>
    </message>
    <message>
        <source>An erasure cannot be undone.</source>
        <translation>Silme işlemi geri alınamaz.</translation>
    </message>
    <message>
        <source>Fetch settlement data</source>
        <translation>Mutabakat verilerini çek</translation>
    </message>
    <message>
        <source>Fetch a period again</source>
        <translation>Bir dönemi yeniden çek</translation>
    </message>
    <message>
        <source>Add notification channel</source>
        <translation>Bildirim kanalı ekle</translation>
    </message>
    <message>
        <source>Send test message</source>
        <translation>Deneme iletisi gönder</translation>
    </message>
    <message>
        <source>Remove notification channel</source>
        <translation>Bildirim kanalını kaldır</translation>
    </message>
    <message>
        <source>New read-only key</source>
        <translation>Yeni salt okunur anahtar</translation>
    </message>
    <message>
        <source>Revoke read-only keys</source>
        <translation>Salt okunur anahtarları iptal et</translation>
    </message>
    <message>
        <source>Send test event</source>
        <translation>Deneme olayı gönder</translation>
    </message>
    <message>
        <source>Resend events</source>
        <translation>Olayları yeniden gönder</translation>
    </message>
</context>
<context>
    <name>SetupColumns</name>
    <message>
        <source>Available</source>
        <translation>Kullanılabilir</translation>
    </message>
    <message>
        <source>Limit</source>
        <translation>Limit</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Tür</translation>
    </message>
</context>
<context>
    <name>SetupFields</name>
    <message>
        <source>Name</source>
        <translation>Ad</translation>
    </message>
    <message>
        <source>Lower-case letters, digits, _ and -. It cannot be changed later.</source>
        <translation>Küçük harf (a–z), rakam, _ ve - kullanın. Sonradan değiştirilemez.</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>Default account</source>
        <translation>Varsayılan hesap</translation>
    </message>
    <message>
        <source>Default provider</source>
        <translation>Varsayılan sağlayıcı</translation>
    </message>
    <message>
        <source>Largest payment</source>
        <translation>İşlem limiti</translation>
    </message>
    <message>
        <source>Leave empty for no limit.</source>
        <translation>Limit istemiyorsanız boş bırakın.</translation>
    </message>
    <message>
        <source>Requests per second</source>
        <translation>Saniyedeki istek sayısı</translation>
    </message>
    <message>
        <source>May refund through the API</source>
        <translation>API ile iade yapabilir</translation>
    </message>
    <message>
        <source>Account number</source>
        <translation>Hesap numarası</translation>
    </message>
    <message>
        <source>May debit accounts</source>
        <translation>Yetkili olduğu hesaplar</translation>
    </message>
    <message>
        <source>API key</source>
        <translation>API anahtarı</translation>
    </message>
    <message>
        <source>Previous API keys</source>
        <translation>Eski API anahtarları</translation>
    </message>
    <message>
        <source>API key created</source>
        <translation>API anahtarı tarihi</translation>
    </message>
    <message>
        <source>Previous key expires</source>
        <translation>Eski anahtarın bitişi</translation>
    </message>
    <message>
        <source>Overlap</source>
        <translation>Geçiş süresi</translation>
    </message>
    <message>
        <source>How long the previous one still works after approval. Enter 0 to end it at once.</source>
        <translation>Eski anahtarın onaydan sonra geçerli kalacağı süre. Hemen iptal için 0 girin.</translation>
    </message>
    <message>
        <source>Disabled</source>
        <translation>Devre dışı</translation>
    </message>
    <message>
        <source>Endpoint URL</source>
        <translation>Bildirim adresi (URL)</translation>
    </message>
    <message>
        <source>Receives the events that are created from now on.</source>
        <translation>Bundan sonra oluşan olaylar bu adrese gönderilir.</translation>
    </message>
    <message>
        <source>Allow private addresses</source>
        <translation>İç ağ adreslerine izin ver</translation>
    </message>
    <message>
        <source>Signing secret</source>
        <translation>İmza anahtarı</translation>
    </message>
    <message>
        <source>Signing secret created</source>
        <translation>İmza anahtarı tarihi</translation>
    </message>
    <message>
        <source>Previous secret expires</source>
        <translation>Eski anahtarın bitişi</translation>
    </message>
    <message>
        <source>Provider type</source>
        <translation>Sağlayıcı türü</translation>
    </message>
    <message>
        <source>Simulated bank</source>
        <translation>Banka simülatörü</translation>
    </message>
    <message>
        <source>Base URL</source>
        <translation>Servis adresi (URL)</translation>
    </message>
    <message>
        <source>For example https://api.example.com/v1</source>
        <translation>Örnek: https://api.example.com/v1</translation>
    </message>
    <message>
        <source>Same provider account</source>
        <translation>Sağlayıcı hesabı aynı</translation>
    </message>
    <message>
        <source>Capabilities</source>
        <translation>Desteklenen özellikler</translation>
    </message>
    <message>
        <source>Claiming a capability that the provider lacks can charge a customer twice.</source>
        <translation>Sağlayıcının desteklemediği bir özelliği seçmek mükerrer tahsilata yol açabilir.</translation>
    </message>
    <message>
        <source>Timeout</source>
        <translation>Zaman aşımı</translation>
    </message>
    <message>
        <source>Idempotency key retention</source>
        <translation>Idempotency anahtarı saklama süresi</translation>
    </message>
    <message>
        <source>How long the provider remembers a key.</source>
        <translation>Sağlayıcının bir anahtarı sakladığı süre.</translation>
    </message>
    <message>
        <source>Inquiry delay</source>
        <translation>Sorguya yansıma süresi</translation>
    </message>
    <message>
        <source>How long a charge may take to appear in status inquiries.</source>
        <translation>Bir tahsilatın durum sorgusuna yansıması için gereken en uzun süre.</translation>
    </message>
    <message>
        <source>“Not found” is final</source>
        <translation>“Bulunamadı” yanıtı kesindir</translation>
    </message>
    <message>
        <source>After the inquiry delay, “not found” fails the payment and releases its reservation.</source>
        <translation>Yansıma süresinden sonra gelen “bulunamadı” yanıtı ödemeyi başarısız sayar ve blokeyi kaldırır.</translation>
    </message>
    <message>
        <source>Simultaneous calls</source>
        <translation>Eşzamanlı istek sayısı</translation>
    </message>
    <message>
        <source>Definite refusals</source>
        <translation>Kesin ret kodları</translation>
    </message>
    <message>
        <source>HTTP statuses that prove that nothing was charged, such as 400, 422.</source>
        <translation>Tahsilat yapılmadığını kesinleştiren HTTP kodları. Örnek: 400, 422</translation>
    </message>
    <message>
        <source>Settlement profile</source>
        <translation>Mutabakat profili</translation>
    </message>
    <message>
        <source>Cut-off time</source>
        <translation>Gün sonu saati</translation>
    </message>
    <message>
        <source>When the provider&apos;s day begins, such as 23:00.</source>
        <translation>Sağlayıcıda yeni günün başladığı saat. Örnek: 23:00</translation>
    </message>
    <message>
        <source>Time zone</source>
        <translation>Saat dilimi</translation>
    </message>
    <message>
        <source>For example Europe/Istanbul</source>
        <translation>Örnek: Europe/Istanbul</translation>
    </message>
    <message>
        <source>Watched folder</source>
        <translation>İzlenen klasör</translation>
    </message>
    <message>
        <source>A folder on the engine&apos;s computer. Its files are applied without approval.</source>
        <translation>Motorun çalıştığı bilgisayardaki bir klasör. Buradaki dosyalar onaysız işlenir.</translation>
    </message>
    <message>
        <source>Agreed fee, percent</source>
        <translation>Komisyon oranı (%)</translation>
    </message>
    <message>
        <source>Leave both fees empty to skip the fee check.</source>
        <translation>Komisyon kontrolü istemiyorsanız iki alanı da boş bırakın.</translation>
    </message>
    <message>
        <source>Agreed fee, per charge</source>
        <translation>İşlem başına komisyon</translation>
    </message>
    <message>
        <source>Secret from the provider</source>
        <translation>Sağlayıcının verdiği anahtar</translation>
    </message>
    <message>
        <source>Leave empty to generate one.</source>
        <translation>Otomatik oluşturulması için boş bırakın.</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>Para birimi</translation>
    </message>
    <message>
        <source>Account type</source>
        <translation>Hesap türü</translation>
    </message>
    <message>
        <source>Account holder</source>
        <translation>Hesap sahibi</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Opening balance</source>
        <translation>Açılış bakiyesi</translation>
    </message>
    <message>
        <source>A payment is declined if the account does not cover it.</source>
        <translation>Bakiye yetersizse ödeme reddedilir.</translation>
    </message>
    <message>
        <source>Login</source>
        <translation>Kullanıcı adı</translation>
    </message>
    <message>
        <source>Lower-case letters, digits, _ and dots.</source>
        <translation>Küçük harf (a–z), rakam, _ ve nokta kullanın.</translation>
    </message>
    <message>
        <source>Database login</source>
        <translation>Veritabanı kullanıcısı</translation>
    </message>
    <message>
        <source>It keeps its password and its other rights.</source>
        <translation>Parolası ve diğer yetkileri değişmez.</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rol</translation>
    </message>
    <message>
        <source>Existing database login</source>
        <translation>Mevcut veritabanı kullanıcısı</translation>
    </message>
    <message>
        <source>Linked to its login</source>
        <translation>Kullanıcıyla eşleşiyor</translation>
    </message>
    <message>
        <source>Added</source>
        <translation>Eklenme tarihi</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Parola</translation>
    </message>
    <message>
        <source>Current password</source>
        <translation>Mevcut parola</translation>
    </message>
    <message>
        <source>New password</source>
        <translation>Yeni parola</translation>
    </message>
    <message>
        <source>At least 12 characters. Spaces and any letters are allowed.</source>
        <translation>En az 12 karakter. Boşluk ve Türkçe harf kullanılabilir.</translation>
    </message>
    <message>
        <source>Repeat the new password</source>
        <translation>Yeni parola (tekrar)</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Değer</translation>
    </message>
    <message>
        <source>Only for this currency</source>
        <translation>Yalnızca bu para birimi için</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Gerekçe</translation>
    </message>
    <message>
        <source>Shown to the approver and kept with the request.</source>
        <translation>Onaycıya gösterilir ve taleple birlikte saklanır.</translation>
    </message>
    <message>
        <source>Workspace label</source>
        <translation>Ortam etiketi</translation>
    </message>
    <message>
        <source>Shown in every window and dialog.</source>
        <translation>Tüm pencerelerde gösterilir.</translation>
    </message>
    <message>
        <source>Merchant API port</source>
        <translation>İşyeri API portu</translation>
    </message>
    <message>
        <source>On 127.0.0.1. Enter 0 for any free port.</source>
        <translation>127.0.0.1 üzerinde açılır. Herhangi bir boş port için 0 girin.</translation>
    </message>
    <message>
        <source>Health and metrics port</source>
        <translation>İzleme ve metrik portu</translation>
    </message>
    <message>
        <source>This value is too large.</source>
        <translation>Bu değer çok büyük.</translation>
    </message>
    <message>
        <source>Enter a value from %1 to %2.</source>
        <translation>%1 ile %2 arasında bir değer girin.</translation>
    </message>
    <message>
        <source>Neither idempotency nor status inquiry</source>
        <translation>Idempotency ve durum sorgusu yok</translation>
    </message>
    <message>
        <source>Status inquiry</source>
        <translation>Durum sorgusu</translation>
    </message>
    <message>
        <source>Idempotency keys</source>
        <translation>Idempotency anahtarı</translation>
    </message>
    <message>
        <source>Idempotency keys and status inquiry</source>
        <translation>Idempotency anahtarı ve durum sorgusu</translation>
    </message>
    <message>
        <source>Customer</source>
        <translation>Müşteri</translation>
    </message>
    <message>
        <source>Simulated bank (moves no real money)</source>
        <translation>Banka simülatörü (gerçek para hareketi yok)</translation>
    </message>
    <message>
        <source>A provider at a URL</source>
        <translation>Adresi bilinen bir sağlayıcı</translation>
    </message>
    <message>
        <source>TEST: trials, no real money</source>
        <translation>TEST: deneme ortamı</translation>
    </message>
    <message>
        <source>PROD: real money</source>
        <translation>PROD: canlı ortam</translation>
    </message>
    <message>
        <source>Open</source>
        <comment>an account&apos;s status</comment>
        <translation>Açık</translation>
    </message>
    <message>
        <source>Closed</source>
        <translation>Kapalı</translation>
    </message>
    <message>
        <source>Current</source>
        <translation>Mevcut</translation>
    </message>
    <message>
        <source>Revoked</source>
        <translation>İptal edildi</translation>
    </message>
    <message>
        <source>New</source>
        <translation>Yeni</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Evet</translation>
    </message>
    <message>
        <source>No</source>
        <translation>Hayır</translation>
    </message>
    <message>
        <source>Enter a value.</source>
        <translation>Bu alan zorunludur.</translation>
    </message>
    <message>
        <source>The database does not know this setting. Update the console and the engines to one version.</source>
        <translation>Veritabanı bu ayarı tanımıyor. Konsolu ve motorları aynı sürüme güncelleyin.</translation>
    </message>
    <message>
        <source>Select one of the listed values.</source>
        <translation>Listedeki değerlerden birini seçin.</translation>
    </message>
    <message>
        <source>Enter an amount above zero, with at most 4 decimals.</source>
        <translation>Sıfırdan büyük, en fazla 4 ondalık basamaklı bir tutar girin.</translation>
    </message>
    <message>
        <source>Use at most 200 characters, on one line.</source>
        <translation>Tek satırda en fazla 200 karakter girin.</translation>
    </message>
    <message>
        <source>Use up to 63 of a–z, 0–9, _ and -, starting with a letter or a digit.</source>
        <translation>Harf veya rakamla başlayın; a–z, 0–9, _ ve - ile en fazla 63 karakter girin.</translation>
    </message>
    <message>
        <source>Use up to 63 of a–z, 0–9, _ and dots, starting with a letter. System names are reserved.</source>
        <translation>Harfle başlayın; a–z, 0–9, _ ve nokta ile en fazla 63 karakter girin. Sistem adları kullanılamaz.</translation>
    </message>
    <message>
        <source>This name is already in use.</source>
        <translation>Bu ad zaten kullanılıyor.</translation>
    </message>
    <message>
        <source>Enter an http:// or https:// URL without credentials or a query.</source>
        <translation>Kullanıcı bilgisi ve sorgu parametresi içermeyen bir http:// veya https:// adresi girin.</translation>
    </message>
    <message>
        <source>Enter the whole http:// or https:// URL, in ASCII and without credentials.</source>
        <translation>http:// veya https:// adresinin tamamını, Türkçe karakter ve kullanıcı bilgisi olmadan girin.</translation>
    </message>
    <message>
        <source>This is a private address. Allow private addresses if that is intended.</source>
        <translation>Bu bir iç ağ adresi. Kullanmak için iç ağ adreslerine izin verin.</translation>
    </message>
    <message>
        <source>List HTTP statuses from 400 to 499, except 408, 409, 425 and 429.</source>
        <translation>400–499 arasındaki HTTP kodlarını girin (408, 409, 425 ve 429 hariç).</translation>
    </message>
    <message>
        <source>Enter a time such as 23:00.</source>
        <translation>Saati 23:00 biçiminde girin.</translation>
    </message>
    <message>
        <source>Enter a time zone such as Europe/Istanbul.</source>
        <translation>Europe/Istanbul gibi bir saat dilimi girin.</translation>
    </message>
    <message>
        <source>Enter an absolute path that no other provider uses.</source>
        <translation>Başka bir sağlayıcının kullanmadığı bir klasörün tam yolunu girin.</translation>
    </message>
    <message>
        <source>Select a currency.</source>
        <translation>Para birimi seçin.</translation>
    </message>
    <message>
        <source>There is no open customer or merchant account with this number.</source>
        <translation>Bu numarayla açık bir müşteri veya işyeri hesabı yok.</translation>
    </message>
    <message>
        <source>This is the merchant&apos;s default account. Choose another default account first.</source>
        <translation>Bu, işyerinin varsayılan hesabı. Önce varsayılan hesabı değiştirin.</translation>
    </message>
    <message>
        <source>There is no provider with this name.</source>
        <translation>Bu adla bir sağlayıcı yok.</translation>
    </message>
    <message>
        <source>There is no settlement profile with this name.</source>
        <translation>Bu adla bir mutabakat profili yok.</translation>
    </message>
    <message>
        <source>No previous API key is still valid.</source>
        <translation>Geçerliliği süren eski API anahtarı yok.</translation>
    </message>
    <message>
        <source>This merchant has no webhook.</source>
        <translation>Bu işyerinin webhook tanımı yok.</translation>
    </message>
    <message>
        <source>This merchant already has a webhook.</source>
        <translation>Bu işyerinin zaten bir webhook tanımı var.</translation>
    </message>
    <message>
        <source>The database has no login with this name.</source>
        <translation>Veritabanında bu adla bir kullanıcı yok.</translation>
    </message>
    <message>
        <source>This login has administrative rights or belongs to a service. Use a personal login.</source>
        <translation>Bu kullanıcı yönetici yetkisine sahip veya bir servis kullanıcısı. Kişisel bir kullanıcı girin.</translation>
    </message>
    <message>
        <source>Tekil does not manage this login&apos;s password. Ask your database administrator.</source>
        <translation>Bu kullanıcının parolasını Tekil yönetmiyor. Veritabanı yöneticinize başvurun.</translation>
    </message>
    <message>
        <source>Enter a secret of 16 to 1,024 characters.</source>
        <translation>16–1.024 karakterlik bir anahtar girin.</translation>
    </message>
    <message>
        <source>h</source>
        <comment>hours</comment>
        <translation>sa</translation>
    </message>
    <message>
        <source>min</source>
        <comment>minutes</comment>
        <translation>dk</translation>
    </message>
    <message>
        <source>s</source>
        <comment>seconds</comment>
        <translation>sn</translation>
    </message>
    <message>
        <source>ms</source>
        <comment>milliseconds</comment>
        <translation>ms</translation>
    </message>
    <message>
        <source>This is an active merchant&apos;s default or collection account. Change or disable the merchant first.</source>
        <translation>Bu hesap, etkin bir işyerinin varsayılan hesabı veya tahsilat hesabıdır. Önce işyerini düzenleyin ya da devre dışı bırakın.</translation>
    </message>
    <message>
        <source>Select only if the provider still knows every earlier request. Otherwise, open payments are never sent again after this change.</source>
        <translation>Yalnızca sağlayıcı önceki tüm istekleri tanıyorsa işaretleyin. Aksi halde bu değişiklikten sonra açık ödemeler yeniden gönderilmez.</translation>
    </message>
    <message>
        <source>API secret</source>
        <translation>API gizli anahtarı</translation>
    </message>
    <message>
        <source>Remove the API secret</source>
        <translation>API gizli anahtarını kaldır</translation>
    </message>
    <message>
        <source>Client certificate</source>
        <translation>İstemci sertifikası</translation>
    </message>
    <message>
        <source>A PEM file with the certificate and its private key.</source>
        <translation>Sertifikayı ve özel anahtarını içeren bir PEM dosyası.</translation>
    </message>
    <message>
        <source>Remove the client certificate</source>
        <translation>İstemci sertifikasını kaldır</translation>
    </message>
    <message>
        <source>Private CA</source>
        <translation>Özel CA</translation>
    </message>
    <message>
        <source>A PEM file. It is trusted instead of the system&apos;s certificates.</source>
        <translation>Bir PEM dosyası. Sistem sertifikaları yerine buna güvenilir.</translation>
    </message>
    <message>
        <source>Remove the private CA</source>
        <translation>Özel CA&apos;yı kaldır</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>Vekil sunucu</translation>
    </message>
    <message>
        <source>For example http://proxy.example.com:3128</source>
        <translation>Örneğin http://proxy.example.com:3128</translation>
    </message>
    <message>
        <source>Proxy login</source>
        <translation>Vekil sunucu girişi</translation>
    </message>
    <message>
        <source>The user name, a colon, then the password.</source>
        <translation>Kullanıcı adı, iki nokta üst üste ve parola.</translation>
    </message>
    <message>
        <source>Remove the proxy login</source>
        <translation>Vekil sunucu girişini kaldır</translation>
    </message>
    <message>
        <source>Requests per minute</source>
        <translation>Dakikadaki istek sayısı</translation>
    </message>
    <message>
        <source>Connection test</source>
        <translation>Bağlantı sınaması</translation>
    </message>
    <message>
        <source>Test details</source>
        <translation>Sınama ayrıntıları</translation>
    </message>
    <message>
        <source>Tested</source>
        <translation>Sınandı</translation>
    </message>
    <message>
        <source>Cannot be decrypted: set it again</source>
        <translation>Şifresi çözülemiyor: yeniden girin</translation>
    </message>
    <message>
        <source>Tekil protocol</source>
        <translation>Tekil protokolü</translation>
    </message>
    <message>
        <source>Waiting for an engine</source>
        <translation>Motor bekleniyor</translation>
    </message>
    <message>
        <source>Passed</source>
        <translation>Başarılı</translation>
    </message>
    <message>
        <source>Reachable</source>
        <translation>Erişilebilir</translation>
    </message>
    <message>
        <source>Credentials rejected</source>
        <translation>Kimlik bilgileri reddedildi</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>Erişilemiyor</translation>
    </message>
    <message>
        <source>Unexpected response</source>
        <translation>Beklenmeyen yanıt</translation>
    </message>
    <message>
        <source>Credentials unusable</source>
        <translation>Kimlik bilgileri kullanılamıyor</translation>
    </message>
    <message>
        <source>Enter http://host:port, without credentials or a path.</source>
        <translation>Kimlik bilgisi ve yol olmadan http://sunucu:port girin.</translation>
    </message>
    <message>
        <source>This type of provider does not have this setting.</source>
        <translation>Bu sağlayıcı türünde bu ayar yok.</translation>
    </message>
    <message>
        <source>Wallets (internal)</source>
        <translation>Cüzdanlar (dahili)</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Own providers</source>
        <translation>Kendi sağlayıcıları</translation>
    </message>
    <message>
        <source>Customer ID</source>
        <translation>Müşteri kimliği</translation>
    </message>
    <message>
        <source>Exactly as the merchant sent it.</source>
        <translation>İşyerinin gönderdiğiyle birebir aynı olmalıdır.</translation>
    </message>
    <message>
        <source>Payments linked to the customer</source>
        <translation>Müşteriye bağlı ödemeler</translation>
    </message>
    <message>
        <source>Wallets linked to the customer</source>
        <translation>Müşteriye bağlı cüzdanlar</translation>
    </message>
    <message>
        <source>Open to all merchants</source>
        <translation>Tüm işyerlerine açık</translation>
    </message>
    <message>
        <source>Belongs to</source>
        <translation>Ait olduğu işyerleri</translation>
    </message>
    <message>
        <source>This is the merchant&apos;s default provider. Choose another default provider first.</source>
        <translation>Bu, işyerinin varsayılan sağlayıcısı. Önce başka bir varsayılan sağlayıcı seçin.</translation>
    </message>
    <message>
        <source>Every merchant may use an internal provider, so it needs no grant.</source>
        <translation>Dahili sağlayıcıyı her işyeri kullanabilir; yetki gerekmez.</translation>
    </message>
    <message>
        <source>Every merchant may use this provider until it is granted to one. Grant it to its owner instead.</source>
        <translation>Bir işyerine yetki verilene kadar bu sağlayıcıyı her işyeri kullanabilir. Bunun yerine sahibine yetki verin.</translation>
    </message>
    <message>
        <source>This merchant has no payment or wallet with exactly this customer ID.</source>
        <translation>Bu işyerinde tam olarak bu müşteri kimliğine sahip bir ödeme veya cüzdan yok.</translation>
    </message>
    <message>
        <source>This customer&apos;s payment %1 is still Processing or Unknown.</source>
        <translation>Bu müşterinin %1 ödemesi hâlâ İşleniyor veya Belirsiz durumunda.</translation>
    </message>
    <message>
        <source>This customer&apos;s refund %1 is still Processing or Unknown.</source>
        <translation>Bu müşterinin %1 iadesi hâlâ İşleniyor veya Belirsiz durumunda.</translation>
    </message>
    <message>
        <source>An approval request about this customer&apos;s payment or wallet is still open.</source>
        <translation>Bu müşterinin ödemesi veya cüzdanıyla ilgili bir onay talebi hâlâ açık.</translation>
    </message>
    <message>
        <source>Fetch from</source>
        <translation>Çekim başlangıcı</translation>
    </message>
    <message>
        <source>The first day, such as 2026-03-05. Leave empty to turn fetching off.</source>
        <translation>İlk gün, örneğin 2026-03-05. Veri çekmeyi kapatmak için boş bırakın.</translation>
    </message>
    <message>
        <source>Fetch interval</source>
        <translation>Çekim aralığı</translation>
    </message>
    <message>
        <source>Settlement fetch</source>
        <translation>Mutabakat verisi çekimi</translation>
    </message>
    <message>
        <source>Last successful fetch</source>
        <translation>Son başarılı çekim</translation>
    </message>
    <message>
        <source>Last failed fetch</source>
        <translation>Son başarısız çekim</translation>
    </message>
    <message>
        <source>Last fetch error</source>
        <translation>Son çekim hatası</translation>
    </message>
    <message>
        <source>Error details</source>
        <translation>Hata ayrıntıları</translation>
    </message>
    <message>
        <source>First day</source>
        <translation>İlk gün</translation>
    </message>
    <message>
        <source>For example 2026-03-05</source>
        <translation>Örneğin 2026-03-05</translation>
    </message>
    <message>
        <source>Last day</source>
        <translation>Son gün</translation>
    </message>
    <message>
        <source>Off</source>
        <translation>Kapalı</translation>
    </message>
    <message>
        <source>Scheduled</source>
        <translation>Planlandı</translation>
    </message>
    <message>
        <source>Fetching</source>
        <translation>Çekiliyor</translation>
    </message>
    <message>
        <source>Failing</source>
        <translation>Başarısız</translation>
    </message>
    <message>
        <source>Overdue</source>
        <translation>Gecikti</translation>
    </message>
    <message>
        <source>Rate limit reached</source>
        <translation>Hız sınırına ulaşıldı</translation>
    </message>
    <message>
        <source>Import failed</source>
        <translation>Aktarım başarısız</translation>
    </message>
    <message>
        <source>Enter a date such as 2026-03-05 that is not in the future.</source>
        <translation>2026-03-05 gibi, gelecekte olmayan bir tarih girin.</translation>
    </message>
    <message>
        <source>Fetching is off for this provider. Set its start date first.</source>
        <translation>Bu sağlayıcıda veri çekme kapalı. Önce başlangıç tarihini belirleyin.</translation>
    </message>
    <message>
        <source>The period must not begin before the start date of fetching, or end before it begins.</source>
        <translation>Dönem, çekim başlangıcından önce başlayamaz; son günü ilk gününden önce olamaz.</translation>
    </message>
    <message>
        <source>The account still has a balance, a debt, a reservation or an open refund.</source>
        <translation>Hesapta hâlâ bakiye, borç, bloke veya açık iade var.</translation>
    </message>
    <message>
        <source>Features</source>
        <translation>Özellikler</translation>
    </message>
    <message>
        <source>The optional calls that it supports, for example authorize,checkout</source>
        <translation>Desteklediği isteğe bağlı çağrılar, örneğin authorize,checkout</translation>
    </message>
    <message>
        <source>Public URL</source>
        <translation>Dış erişim adresi</translation>
    </message>
    <message>
        <source>Where customers reach this engine. iyzico&apos;s checkout returns them there.</source>
        <translation>Müşterilerin bu motora eriştiği adres. iyzico&apos;nun ödeme sayfası onları buraya döndürür.</translation>
    </message>
    <message>
        <source>List authorize, checkout or withdraw, separated by commas.</source>
        <translation>authorize, checkout veya withdraw değerlerini virgülle ayırarak yazın.</translation>
    </message>
    <message>
        <source>An open authorization or checkout will credit this account. Capture or cancel it first.</source>
        <translation>Açık bir provizyon veya ödeme sayfası bu hesaba alacak kaydedecek. Önce onu kapatın veya iptal edin.</translation>
    </message>
    <message>
        <source>May withdraw through the API</source>
        <translation>API ile para çekebilir</translation>
    </message>
    <message>
        <source>Approve withdrawals above</source>
        <translation>Para çekme onay eşiği</translation>
    </message>
    <message>
        <source>In any currency. Leave empty for no threshold.</source>
        <translation>Her para biriminde geçerlidir. Eşik istemiyorsanız boş bırakın.</translation>
    </message>
    <message>
        <source>Daily withdrawal limit</source>
        <translation>Günlük para çekme limiti</translation>
    </message>
    <message>
        <source>The most that leaves without approval in 24 hours. If empty, the threshold applies.</source>
        <translation>24 saatte onaysız çekilebilecek en yüksek tutar. Boşsa eşik geçerlidir.</translation>
    </message>
    <message>
        <source>API version</source>
        <translation>API sürümü</translation>
    </message>
    <message>
        <source>1 or 2. Only version 2 reports corrected outcomes.</source>
        <translation>1 veya 2. Düzeltilen sonuçları yalnızca sürüm 2 bildirir.</translation>
    </message>
    <message>
        <source>This customer&apos;s wallet %1 has a debt.</source>
        <translation>Bu müşterinin %1 numaralı cüzdanının borcu var.</translation>
    </message>
    <message>
        <source>An open case holds money in this customer&apos;s wallet %1.</source>
        <translation>Bu müşterinin %1 numaralı cüzdanında açık bir vaka için bloke edilmiş para var.</translation>
    </message>
    <message>
        <source>This customer&apos;s dispute %1 is still open.</source>
        <translation>Bu müşterinin %1 itirazı hâlâ açık.</translation>
    </message>
    <message>
        <source>This customer&apos;s case %1 is open or awaits a refund.</source>
        <translation>Bu müşterinin %1 numaralı vakası açık veya iade bekliyor.</translation>
    </message>
    <message>
        <source>This customer&apos;s withdrawal %1 is still Processing or Unknown.</source>
        <translation>Bu müşterinin %1 para çekme işlemi hâlâ İşleniyor veya Belirsiz durumunda.</translation>
    </message>
    <message>
        <source>Channel type</source>
        <translation>Kanal türü</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>Adres (URL)</translation>
    </message>
    <message>
        <source>Stored secret</source>
        <translation>Saklanan gizli bilgi</translation>
    </message>
    <message>
        <source>Sender address</source>
        <translation>Gönderen adresi</translation>
    </message>
    <message>
        <source>Recipients</source>
        <translation>Alıcılar</translation>
    </message>
    <message>
        <source>E-mail addresses, separated by commas.</source>
        <translation>Virgülle ayrılmış e-posta adresleri.</translation>
    </message>
    <message>
        <source>SMTP user</source>
        <translation>SMTP kullanıcısı</translation>
    </message>
    <message>
        <source>Leave empty to use the sender address.</source>
        <translation>Gönderen adresini kullanmak için boş bırakın.</translation>
    </message>
    <message>
        <source>SMTP password</source>
        <translation>SMTP parolası</translation>
    </message>
    <message>
        <source>Leave empty if the server needs no login.</source>
        <translation>Sunucu oturum açmayı gerektirmiyorsa boş bırakın.</translation>
    </message>
    <message>
        <source>Unsent notifications</source>
        <translation>Gönderilmemiş bildirimler</translation>
    </message>
    <message>
        <source>Last delivery</source>
        <translation>Son teslim</translation>
    </message>
    <message>
        <source>Failing since</source>
        <translation>Hatanın başlangıcı</translation>
    </message>
    <message>
        <source>Last error</source>
        <translation>Son hata</translation>
    </message>
    <message>
        <source>Chat webhook</source>
        <translation>Sohbet webhook&apos;u</translation>
    </message>
    <message>
        <source>E-mail</source>
        <translation>E-posta</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Başarısız</translation>
    </message>
    <message>
        <source>Enter https://host/path for chat, or smtp://host:port for e-mail, without credentials.</source>
        <translation>Sohbet için https://sunucu/yol, e-posta için smtp://sunucu:port girin; kimlik bilgisi eklemeyin.</translation>
    </message>
    <message>
        <source>Enter the whole https:// URL, in ASCII and without spaces.</source>
        <translation>https:// adresinin tamamını ASCII karakterlerle ve boşluksuz girin.</translation>
    </message>
    <message>
        <source>Enter smtp://host:port or smtps://host:port, without a path.</source>
        <translation>smtp://sunucu:port veya smtps://sunucu:port girin; yol eklemeyin.</translation>
    </message>
    <message>
        <source>Plain text is allowed only on loopback. Use https://.</source>
        <translation>Şifresiz bağlantıya yalnızca loopback adresinde izin verilir. https:// kullanın.</translation>
    </message>
    <message>
        <source>A chat channel does not have this setting.</source>
        <translation>Sohbet kanalında bu ayar yoktur.</translation>
    </message>
    <message>
        <source>Enter one address such as tekil@example.com, without a display name.</source>
        <translation>Görünen ad olmadan, tekil@example.com gibi tek bir adres girin.</translation>
    </message>
    <message>
        <source>List up to 20 addresses such as ops@example.com, separated by commas.</source>
        <translation>ops@example.com gibi en çok 20 adresi virgülle ayırarak yazın.</translation>
    </message>
    <message>
        <source>The account to debit when a payment names none. Leave empty for card payments.</source>
        <translation>Ödemede hesap belirtilmezse borçlandırılacak hesap. Kartlı ödemeler için boş bırakın.</translation>
    </message>
    <message>
        <source>Allow another merchant&apos;s account</source>
        <translation>Başka bir işyerinin hesabına izin ver</translation>
    </message>
    <message>
        <source>Grants to review</source>
        <translation>İncelenecek yetkiler</translation>
    </message>
    <message>
        <source>This is another merchant&apos;s account or wallet. Check the number, or allow it below.</source>
        <translation>Bu, başka bir işyerinin hesabı veya cüzdanı. Numarayı kontrol edin veya aşağıdan izin verin.</translation>
    </message>
    <message>
        <source>Business time zone</source>
        <translation>İş saat dilimi</translation>
    </message>
    <message>
        <source>Day close, reports and today&apos;s totals count days in this zone.</source>
        <translation>Gün kapanışı, raporlar ve bugünün toplamları günleri bu saat dilimine göre sayar.</translation>
    </message>
    <message>
        <source>Whose money is it?</source>
        <translation>Para kime ait?</translation>
    </message>
    <message>
        <source>A shop bears the provider&apos;s fees and receives its payouts. On a platform, merchants bear the fees and withdraw only settled money.</source>
        <translation>Mağaza, sağlayıcının komisyonlarını öder ve hakedişlerini alır. Platformda işyerleri komisyonları öder ve yalnızca valörü gelmiş parayı çeker.</translation>
    </message>
    <message>
        <source>Fees are paid by</source>
        <translation>Komisyonları ödeyen</translation>
    </message>
    <message>
        <source>Payouts go to</source>
        <translation>Hakedişleri alan</translation>
    </message>
    <message>
        <source>Choose Merchant for your own shop. Each payout then lowers its balance.</source>
        <translation>Kendi mağazanız için İşyeri seçin. Her hakediş işyerinin bakiyesini azaltır.</translation>
    </message>
    <message>
        <source>Other systems on this account</source>
        <translation>Bu hesabı kullanan diğer sistemler</translation>
    </message>
    <message>
        <source>If expected, their lines are posted to one account, without cases.</source>
        <translation>Bekleniyorsa satırları vaka açılmadan tek bir hesaba kaydedilir.</translation>
    </message>
    <message>
        <source>May withdraw only settled card money</source>
        <translation>Yalnızca valörü gelmiş kart tahsilatını çekebilir</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Yok</translation>
    </message>
    <message>
        <source>Expected</source>
        <translation>Bekleniyor</translation>
    </message>
    <message>
        <source>My own shop</source>
        <translation>Kendi mağazam</translation>
    </message>
    <message>
        <source>A platform for others</source>
        <translation>Başkaları için bir platform</translation>
    </message>
    <message>
        <source>Platform operator</source>
        <translation>Platform işletmecisi</translation>
    </message>
    <message>
        <source>Payouts can go to a merchant only if exactly one merchant may use this provider.</source>
        <translation>Hakedişler, yalnızca bu sağlayıcıyı tek bir işyeri kullanabiliyorsa işyerine gidebilir.</translation>
    </message>
    <message>
        <source>This provider pays out to its one merchant. Change that under Providers, Owners first.</source>
        <translation>Bu sağlayıcı hakedişlerini tek işyerine ödüyor. Önce bunu Sağlayıcılar, Sahiplik altında değiştirin.</translation>
    </message>
    <message>
        <source>Fallback provider</source>
        <translation>Yedek sağlayıcı</translation>
    </message>
    <message>
        <source>Takes checkouts while the default provider is unavailable.</source>
        <translation>Varsayılan sağlayıcı kullanılamadığında ödeme sayfaları burada açılır.</translation>
    </message>
    <message>
        <source>Payment methods</source>
        <translation>Ödeme yöntemleri</translation>
    </message>
    <message>
        <source>For example card,ideal,sepa_debit. Leave empty for cards only.</source>
        <translation>Örneğin card,ideal,sepa_debit. Yalnızca kart için boş bırakın.</translation>
    </message>
    <message>
        <source>List up to 20 different names in lower case and without spaces, such as card,ideal.</source>
        <translation>En çok 20 farklı adı küçük harflerle ve boşluksuz yazın; örneğin card,ideal.</translation>
    </message>
    <message>
        <source>The default provider and the fallback provider must differ.</source>
        <translation>Varsayılan sağlayıcı ile yedek sağlayıcı farklı olmalıdır.</translation>
    </message>
    <message>
        <source>A fallback provider must offer checkouts.</source>
        <translation>Yedek sağlayıcı ödeme sayfası sunmalıdır.</translation>
    </message>
    <message>
        <source>This is a merchant&apos;s fallback provider, so it needs checkouts. Remove that fallback first.</source>
        <translation>Bu, bir işyerinin yedek sağlayıcısıdır ve ödeme sayfası sunmalıdır. Önce yedek sağlayıcı ayarını kaldırın.</translation>
    </message>
    <message>
        <source>Read-only key</source>
        <translation>Salt okunur anahtar</translation>
    </message>
    <message>
        <source>Read-only key created</source>
        <translation>Salt okunur anahtar tarihi</translation>
    </message>
    <message>
        <source>Keep events without a webhook</source>
        <translation>Webhook olmadan da olayları sakla</translation>
    </message>
    <message>
        <source>Event ID</source>
        <translation>Olay kimliği</translation>
    </message>
    <message>
        <source>Delivery</source>
        <translation>Gönderim</translation>
    </message>
    <message>
        <source>The merchant has no such event in the last 30 days.</source>
        <translation>İşyerinin son 30 günde böyle bir olayı yok.</translation>
    </message>
    <message>
        <source>Booking delay</source>
        <translation>Kayıt gecikmesi</translation>
    </message>
    <message>
        <source>How far the provider&apos;s clock and books may lag behind.</source>
        <translation>Sağlayıcının saatinin ve kayıtlarının en fazla ne kadar geriden gelebileceği.</translation>
    </message>
    <message>
        <source>Day being fetched</source>
        <translation>Çekilen gün</translation>
    </message>
    <message>
        <source>Rows read in this pass</source>
        <translation>Bu turda okunan satır</translation>
    </message>
    <message>
        <source>Text on bank statements</source>
        <translation>Banka ekstresindeki açıklama</translation>
    </message>
    <message>
        <source>Such as STRIPE. In later statements, a deposit with this text is matched by its amount and day.</source>
        <translation>Örneğin STRIPE. Sonraki ekstrelerde bu açıklamayı taşıyan giriş, tutarı ve günüyle eşleştirilir.</translation>
    </message>
    <message>
        <source>Use up to 60 characters, with a word of at least three letters or digits.</source>
        <translation>En fazla 60 karakter kullanın; en az üç harf veya rakamdan oluşan bir sözcük bulunmalıdır.</translation>
    </message>
    <message>
        <source>Protocol version</source>
        <translation>Protokol sürümü</translation>
    </message>
    <message>
        <source>Version 2 adds the order number, the merchant and the buyer. The gateway must accept them.</source>
        <translation>Sürüm 2 sipariş numarasını, üye işyerini ve alıcıyı ekler. Ağ geçidi bunları kabul etmelidir.</translation>
    </message>
    <message>
        <source>This customer&apos;s checkout %1 is open. Cancel it first.</source>
        <translation>Bu müşterinin %1 ödeme sayfası açık. Önce iptal edin.</translation>
    </message>
    <message>
        <source>This customer&apos;s authorization %1 is open. Capture or cancel it first.</source>
        <translation>Bu müşterinin %1 provizyonu açık. Önce tahsil edin veya iptal edin.</translation>
    </message>
</context>
<context>
    <name>SetupForms</name>
    <message>
        <source>Account %1 opened.</source>
        <translation>%1 numaralı hesap açıldı.</translation>
    </message>
    <message>
        <source>Fetch requested.</source>
        <translation>Veri çekme istendi.</translation>
    </message>
    <message>
        <source>Events queued.</source>
        <translation>Olaylar kuyruğa alındı.</translation>
    </message>
    <message>
        <source>Connection test requested.</source>
        <translation>Bağlantı sınaması istendi.</translation>
    </message>
    <message>
        <source>Change saved.</source>
        <translation>Değişiklik kaydedildi.</translation>
    </message>
    <message>
        <source>Only admin and finance operators change the setup.</source>
        <translation>Tanımları yalnızca yönetici ve finans operatörleri değiştirebilir.</translation>
    </message>
    <message>
        <source>Not connected.</source>
        <translation>Bağlantı yok.</translation>
    </message>
    <message>
        <source>Approval requested.</source>
        <translation>Onaya gönderildi.</translation>
    </message>
    <message>
        <source>Follow it under Approvals.</source>
        <translation>Talebi Onaylar sayfasından izleyebilirsiniz.</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>Kimlik</translation>
    </message>
</context>
<context>
    <name>SetupNouns</name>
    <message>
        <source>Merchants</source>
        <translation>İşyerleri</translation>
    </message>
    <message>
        <source>No merchants.</source>
        <translation>Tanımlı işyeri yok.</translation>
    </message>
    <message>
        <source>The merchant gets an API key, which is shown once.</source>
        <translation>İşyerinin API anahtarı yalnızca bir kez gösterilir.</translation>
    </message>
    <message>
        <source>Edit…</source>
        <translation>Düzenle…</translation>
    </message>
    <message>
        <source>Rotate API key…</source>
        <translation>API anahtarını yenile…</translation>
    </message>
    <message>
        <source>The new key is shown once. If the current key has leaked, revoke all keys first.</source>
        <translation>Yeni anahtar yalnızca bir kez gösterilir. Mevcut anahtar sızdıysa önce tüm anahtarları iptal edin.</translation>
    </message>
    <message>
        <source>Revoke previous keys…</source>
        <translation>Eski anahtarları iptal et…</translation>
    </message>
    <message>
        <source>Only the newest API key will work.</source>
        <translation>Yalnızca en yeni API anahtarı geçerli kalır.</translation>
    </message>
    <message>
        <source>Revoke all keys…</source>
        <translation>Tüm anahtarları iptal et…</translation>
    </message>
    <message>
        <source>The merchant cannot send requests until a new API key is approved.</source>
        <translation>Yeni API anahtarı onaylanana kadar işyeri istek gönderemez.</translation>
    </message>
    <message>
        <source>The merchant will be able to debit this account.</source>
        <translation>İşyeri bu hesabı borçlandırabilecek.</translation>
    </message>
    <message>
        <source>The merchant will no longer be able to debit this account.</source>
        <translation>İşyeri artık bu hesabı borçlandıramayacak.</translation>
    </message>
    <message>
        <source>Disable…</source>
        <translation>Devre dışı bırak…</translation>
    </message>
    <message>
        <source>The merchant&apos;s requests are refused. Open payments continue. Enabling it again needs approval.</source>
        <translation>İşyerinin istekleri reddedilir; açık ödemeler devam eder. Yeniden etkinleştirmek onay gerektirir.</translation>
    </message>
    <message>
        <source>Enable…</source>
        <translation>Etkinleştir…</translation>
    </message>
    <message>
        <source>Providers</source>
        <translation>Sağlayıcılar</translation>
    </message>
    <message>
        <source>No providers.</source>
        <translation>Tanımlı sağlayıcı yok.</translation>
    </message>
    <message>
        <source>Add the bank or payment service that charges your customers.</source>
        <translation>Tahsilatlarınızı yapan bankayı veya ödeme kuruluşunu ekleyin.</translation>
    </message>
    <message>
        <source>Engines use the new settings without a restart.</source>
        <translation>Yeni ayarlar için motorları yeniden başlatmak gerekmez.</translation>
    </message>
    <message>
        <source>Settlement…</source>
        <translation>Mutabakat…</translation>
    </message>
    <message>
        <source>How this provider&apos;s settlement files are read and checked.</source>
        <translation>Sağlayıcının mutabakat dosyaları için okuma ve kontrol ayarları.</translation>
    </message>
    <message>
        <source>The provider signs its events with this secret.</source>
        <translation>Sağlayıcı bildirimlerini bu anahtarla imzalar.</translation>
    </message>
    <message>
        <source>New payments are refused. Refunds and status inquiries continue. Enabling it again needs approval.</source>
        <translation>Yeni ödemeler reddedilir; iadeler ve durum sorguları devam eder. Yeniden etkinleştirmek onay gerektirir.</translation>
    </message>
    <message>
        <source>Accounts</source>
        <translation>Hesaplar</translation>
    </message>
    <message>
        <source>Open account…</source>
        <translation>Hesap aç…</translation>
    </message>
    <message>
        <source>The account starts with a zero balance.</source>
        <translation>Hesap sıfır bakiyeyle açılır.</translation>
    </message>
    <message>
        <source>Add funds…</source>
        <translation>Bakiye yükle…</translation>
    </message>
    <message>
        <source>Credits this account and debits the funding account.</source>
        <translation>Bu hesaba alacak, fonlama hesabına borç kaydedilir.</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>Adını değiştir…</translation>
    </message>
    <message>
        <source>Close account…</source>
        <translation>Hesabı kapat…</translation>
    </message>
    <message>
        <source>The account must be empty, and cannot be reopened. Later credits go to the suspense account.</source>
        <translation>Bakiye sıfır olmalıdır; kapanan hesap yeniden açılamaz. Sonradan gelen tutarlar askı hesabına aktarılır.</translation>
    </message>
    <message>
        <source>Ask the operator to change the password after signing in.</source>
        <translation>Operatörden ilk girişte parolasını değiştirmesini isteyin.</translation>
    </message>
    <message>
        <source>Add existing login…</source>
        <translation>Mevcut kullanıcıyı ekle…</translation>
    </message>
    <message>
        <source>For a login that PostgreSQL already has, such as an LDAP or certificate user.</source>
        <translation>LDAP veya sertifika kullanıcısı gibi, PostgreSQL&apos;de zaten tanımlı kullanıcılar içindir.</translation>
    </message>
    <message>
        <source>Change role…</source>
        <translation>Rolü değiştir…</translation>
    </message>
    <message>
        <source>Reset password…</source>
        <translation>Parolayı sıfırla…</translation>
    </message>
    <message>
        <source>Approval also ends the operator&apos;s sessions.</source>
        <translation>Onayla birlikte operatörün açık oturumları da kapatılır.</translation>
    </message>
    <message>
        <source>The operator loses all access. The audit log keeps their actions.</source>
        <translation>Operatörün tüm erişimi kaldırılır. Geçmiş işlemleri denetim kaydında kalır.</translation>
    </message>
    <message>
        <source>Change limit…</source>
        <translation>Limiti değiştir…</translation>
    </message>
    <message>
        <source>The signing secret is shown once.</source>
        <translation>İmza anahtarı yalnızca bir kez gösterilir.</translation>
    </message>
    <message>
        <source>Rotate signing secret…</source>
        <translation>İmza anahtarını yenile…</translation>
    </message>
    <message>
        <source>During the overlap, each webhook carries both signatures.</source>
        <translation>Geçiş süresince bildirimler iki anahtarla da imzalanır.</translation>
    </message>
    <message>
        <source>Remove…</source>
        <translation>Kaldır…</translation>
    </message>
    <message>
        <source>Undelivered events are discarded.</source>
        <translation>İletilmemiş bildirimler silinir.</translation>
    </message>
    <message>
        <source>Closed</source>
        <translation>Kapalı</translation>
    </message>
    <message>
        <source>Disabled</source>
        <translation>Devre dışı</translation>
    </message>
    <message>
        <source>No API key</source>
        <translation>API anahtarı yok</translation>
    </message>
    <message>
        <source>Change pending</source>
        <translation>Onay bekliyor</translation>
    </message>
    <message>
        <source>Active</source>
        <translation>Aktif</translation>
    </message>
    <message>
        <source>Grant account access…</source>
        <translation>Hesap yetkisi ver…</translation>
    </message>
    <message>
        <source>Revoke account access…</source>
        <translation>Hesap yetkisini kaldır…</translation>
    </message>
    <message>
        <source>Credentials…</source>
        <translation>Kimlik bilgileri…</translation>
    </message>
    <message>
        <source>Secrets are encrypted on this computer, and cannot be shown again.</source>
        <translation>Gizli anahtarlar bu bilgisayarda şifrelenir ve bir daha gösterilemez.</translation>
    </message>
    <message>
        <source>Test…</source>
        <translation>Sına…</translation>
    </message>
    <message>
        <source>Event secret…</source>
        <translation>Bildirim anahtarı…</translation>
    </message>
    <message>
        <source>Grant provider access…</source>
        <translation>Sağlayıcı yetkisi ver…</translation>
    </message>
    <message>
        <source>The merchant will be able to charge through this provider&apos;s account.</source>
        <translation>İşyeri bu sağlayıcı hesabından tahsilat yapabilecek.</translation>
    </message>
    <message>
        <source>Revoke provider access…</source>
        <translation>Sağlayıcı yetkisini kaldır…</translation>
    </message>
    <message>
        <source>The merchant&apos;s new payments at this provider are refused. Open payments and refunds continue.</source>
        <translation>İşyerinin bu sağlayıcıdaki yeni ödemeleri reddedilir. Açık ödemeler ve iadeler sürer.</translation>
    </message>
    <message>
        <source>Erase customer…</source>
        <translation>Müşteriyi sil…</translation>
    </message>
    <message>
        <source>Removes the customer&apos;s ID, descriptions and provider data for good. Amounts stay. The reason is kept, so do not name the customer in it.</source>
        <translation>Müşterinin kimliğini, açıklamaları ve sağlayıcı verilerini kalıcı olarak siler. Tutarlar kalır. Gerekçe saklanır; içinde müşteriyi belirtmeyin.</translation>
    </message>
    <message>
        <source>Fetching…</source>
        <translation>Veri çekme…</translation>
    </message>
    <message>
        <source>An engine fetches the provider&apos;s settlement data, and applies it without approval.</source>
        <translation>Bir motor, sağlayıcının mutabakat verilerini çeker ve onaysız işler.</translation>
    </message>
    <message>
        <source>Fetch now…</source>
        <translation>Şimdi çek…</translation>
    </message>
    <message>
        <source>Fetch again…</source>
        <translation>Yeniden çek…</translation>
    </message>
    <message>
        <source>Imports the rows of these days that are missing, including those of a voided import.</source>
        <translation>Bu günlerin eksik satırlarını, iptal edilmiş bir aktarımınkiler dahil, içe aktarır.</translation>
    </message>
    <message>
        <source>The channel receives alarms and waiting approvals, without customer data.</source>
        <translation>Kanala alarmlar ve bekleyen onaylar gönderilir; müşteri verisi gönderilmez.</translation>
    </message>
    <message>
        <source>Unsent notifications are discarded.</source>
        <translation>Gönderilmemiş bildirimler silinir.</translation>
    </message>
    <message>
        <source>Failing</source>
        <translation>Hata veriyor</translation>
    </message>
    <message>
        <source>Add a provider first, then add a merchant.</source>
        <translation>Önce bir sağlayıcı, sonra işyeri ekleyin.</translation>
    </message>
    <message>
        <source>Owners…</source>
        <translation>Sahiplik…</translation>
    </message>
    <message>
        <source>Who owns the money at this provider. Earlier postings do not change.</source>
        <translation>Bu sağlayıcıdaki paranın kime ait olduğu. Önceki kayıtlar değişmez.</translation>
    </message>
    <message>
        <source>New read-only key…</source>
        <translation>Yeni salt okunur anahtar…</translation>
    </message>
    <message>
        <source>The key can read everything but move no money. It is shown once, and replaces any earlier read-only key.</source>
        <translation>Bu anahtar her şeyi okuyabilir, ancak para hareketi yapamaz. Bir kez gösterilir ve önceki salt okunur anahtarın yerini alır.</translation>
    </message>
    <message>
        <source>Revoke read-only keys…</source>
        <translation>Salt okunur anahtarları iptal et…</translation>
    </message>
    <message>
        <source>The full API key keeps working.</source>
        <translation>Tam yetkili API anahtarı çalışmaya devam eder.</translation>
    </message>
    <message>
        <source>Resend events…</source>
        <translation>Olayları yeniden gönder…</translation>
    </message>
    <message>
        <source>All undelivered events are retried now, including parked ones.</source>
        <translation>Askıdakiler dahil, iletilmemiş tüm olaylar şimdi yeniden denenir.</translation>
    </message>
    <message>
        <source>Add merchant…</source>
        <translation>İşyeri ekle…</translation>
    </message>
    <message>
        <source>Add provider…</source>
        <translation>Sağlayıcı ekle…</translation>
    </message>
    <message>
        <source>An engine sends one status inquiry, which moves no money. The result appears under Health.</source>
        <translation>Bir motor, para hareketine yol açmayan tek bir durum sorgusu gönderir. Sonuç Sağlık altında görünür.</translation>
    </message>
    <message>
        <source>New rows appear as one of the provider&apos;s settlement files.</source>
        <translation>Yeni satırlar, sağlayıcının mutabakat dosyalarından biri olarak görünür.</translation>
    </message>
    <message>
        <source>Operator</source>
        <translation>Operatör</translation>
    </message>
    <message>
        <source>Add operator…</source>
        <translation>Operatör ekle…</translation>
    </message>
    <message>
        <source>Limit</source>
        <translation>Limit</translation>
    </message>
    <message>
        <source>Webhook</source>
        <translation>Webhook</translation>
    </message>
    <message>
        <source>Add webhook…</source>
        <translation>Webhook ekle…</translation>
    </message>
    <message>
        <source>An engine sends a test event. The result appears under Webhook.</source>
        <translation>Bir motor deneme olayı gönderir. Sonuç Webhook altında görünür.</translation>
    </message>
    <message>
        <source>Notification channel</source>
        <translation>Bildirim kanalı</translation>
    </message>
    <message>
        <source>Add notification channel…</source>
        <translation>Bildirim kanalı ekle…</translation>
    </message>
    <message>
        <source>An engine sends a test message. The result appears with the channel&apos;s settings.</source>
        <translation>Bir motor deneme iletisi gönderir. Sonuç kanalın ayarlarıyla birlikte görünür.</translation>
    </message>
</context>
<context>
    <name>SetupSource</name>
    <message>
        <source>Operators</source>
        <translation>Operatörler</translation>
    </message>
    <message>
        <source>Notification channels</source>
        <translation>Bildirim kanalları</translation>
    </message>
    <message>
        <source>Limits</source>
        <translation>Limitler</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Tür</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Ad</translation>
    </message>
    <message>
        <source>Webhooks of all merchants</source>
        <translation>Tüm işyerlerinin webhook&apos;ları</translation>
    </message>
</context>
<context>
    <name>SignedExport</name>
    <message>
        <source>This period has no sealed entries. A running engine seals new entries within seconds.</source>
        <translation>Bu dönemde mühürlü kayıt yok. Çalışan bir motor yeni kayıtları birkaç saniye içinde mühürler.</translation>
    </message>
</context>
<context>
    <name>StageWords</name>
    <message>
        <source>%1 started, because the authorization expired</source>
        <translation>Provizyonun süresi dolduğu için başlatıldı: %1</translation>
    </message>
    <message>
        <source>%1 recreated after a restore</source>
        <translation>%1, geri yüklemeden sonra yeniden oluşturuldu</translation>
    </message>
    <message>
        <source>%1 started, with maker-checker approval</source>
        <translation>%1, çift onayla başlatıldı</translation>
    </message>
    <message>
        <source>%1 requested by the merchant</source>
        <translation>%1, işyeri tarafından istendi</translation>
    </message>
    <message>
        <source>Authorization</source>
        <translation>Provizyon</translation>
    </message>
    <message>
        <source>Checkout</source>
        <translation>Ödeme sayfası</translation>
    </message>
    <message>
        <source>Capture</source>
        <translation>Provizyon kapama</translation>
    </message>
    <message>
        <source>Cancellation</source>
        <translation>İptal</translation>
    </message>
    <message>
        <source>%1 sent to %2, attempt %3</source>
        <translation>%1, %2 sağlayıcısına gönderildi, deneme %3</translation>
    </message>
    <message>
        <source>Capture of %1</source>
        <translation>%1 provizyon kapama</translation>
    </message>
    <message>
        <source>Checkout page created</source>
        <translation>Ödeme sayfası oluşturuldu</translation>
    </message>
    <message>
        <source>%1 succeeded</source>
        <translation>%1 başarılı</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <translation>%1 başarısız</translation>
    </message>
    <message>
        <source>%1 has no outcome</source>
        <translation>%1 sonuçlanmadı</translation>
    </message>
    <message>
        <source>Canceled</source>
        <translation>İptal edildi</translation>
    </message>
    <message>
        <source>the authorization expired</source>
        <translation>provizyonun süresi doldu</translation>
    </message>
    <message>
        <source>on request</source>
        <translation>istek üzerine</translation>
    </message>
    <message>
        <source>Page expires</source>
        <translation>Sayfa süre sonu</translation>
    </message>
    <message>
        <source>Checkout page</source>
        <translation>Ödeme sayfası</translation>
    </message>
    <message>
        <source>Authorized until</source>
        <translation>Provizyon sonu</translation>
    </message>
    <message>
        <source>Expires soon</source>
        <translation>Süresi doluyor</translation>
    </message>
    <message>
        <source>On expiry</source>
        <translation>Süre dolunca</translation>
    </message>
    <message>
        <source>canceled automatically unless it is captured</source>
        <translation>kapatılmazsa otomatik olarak iptal edilir</translation>
    </message>
    <message>
        <source>manual</source>
        <translation>manuel</translation>
    </message>
    <message>
        <source>Card</source>
        <translation>Kart</translation>
    </message>
    <message>
        <source>saved for the merchant</source>
        <translation>işyeri için kaydedildi</translation>
    </message>
    <message>
        <source>not saved</source>
        <translation>kaydedilmedi</translation>
    </message>
    <message>
        <source>to be saved</source>
        <translation>kaydedilecek</translation>
    </message>
    <message>
        <source>the provider released the hold</source>
        <translation>sağlayıcı provizyonu kaldırdı</translation>
    </message>
</context>
<context>
    <name>Standing</name>
    <message>
        <source>This login was disabled.</source>
        <translation>Bu kullanıcı devre dışı bırakıldı.</translation>
    </message>
    <message>
        <source>Reconnecting now.</source>
        <translation>Yeniden bağlanılıyor.</translation>
    </message>
    <message>
        <source>Reconnecting in %2 s (attempt %1).</source>
        <translation>%2 sn sonra yeniden bağlanılacak (%1. deneme).</translation>
    </message>
    <message>
        <source>Connection lost at %1. Showing data as of %2 (%3 old).</source>
        <translation>Bağlantı kesildi (%1). Son güncelleme: %2 (%3 önce).</translation>
    </message>
    <message>
        <source>Actions are unavailable until the connection returns. </source>
        <translation>Bağlantı kurulana kadar işlem yapılamaz. </translation>
    </message>
    <message>
        <source>Your password is no longer valid.</source>
        <translation>Parolanız artık geçerli değil.</translation>
    </message>
    <message>
        <source>This login is no longer an operator.</source>
        <translation>Bu kullanıcı artık operatör değil.</translation>
    </message>
    <message>
        <source>This is no longer a Tekil database.</source>
        <translation>Bu artık bir Tekil veritabanı değil.</translation>
    </message>
    <message>
        <source>The server now refuses this login.</source>
        <translation>Sunucu artık bu kullanıcıyı kabul etmiyor.</translation>
    </message>
    <message>
        <source>The local engine is not running.</source>
        <translation>Yerel motor çalışmıyor.</translation>
    </message>
    <message>
        <source>Payments and the ledger are unaffected. Fix the cause, then restart the engine.</source>
        <translation>Ödemeler ve defter etkilenmedi. Sorunu giderip motoru yeniden başlatın.</translation>
    </message>
    <message>
        <source>The local engine is draining.</source>
        <translation>Yerel motor kapanıyor.</translation>
    </message>
    <message numerus="yes">
        <source>It accepts no new payments; %n are still in flight.</source>
        <translation>
            <numerusform>Yeni ödeme alınmıyor; %n ödeme hâlâ işlemde.</numerusform>
        </translation>
    </message>
    <message>
        <source>The local engine is starting.</source>
        <translation>Yerel motor başlatılıyor.</translation>
    </message>
    <message>
        <source>It will accept payments shortly.</source>
        <translation>Kısa süre içinde ödeme almaya başlayacak.</translation>
    </message>
    <message>
        <source>Showing data as of %1. Actions are unavailable.</source>
        <translation>Son güncelleme: %1. Şu anda işlem yapılamaz.</translation>
    </message>
    <message>
        <source>The versions are no longer compatible: the database has %1 and the console has %2.</source>
        <translation>Sürümler artık uyumsuz: veritabanı %1, konsol %2.</translation>
    </message>
    <message>
        <source>Upgrade the older one.</source>
        <translation>Eski olanı güncelleyin.</translation>
    </message>
    <message>
        <source>Sign in again, or contact an admin.</source>
        <translation>Yeniden oturum açın veya yöneticinize başvurun.</translation>
    </message>
    <message>
        <source>No engine is running. Payments are not being processed.</source>
        <translation>Çalışan motor yok. Ödemeler işlenmiyor.</translation>
    </message>
    <message>
        <source>No engine is running. Processing stopped at %1, %2 ago.</source>
        <translation>Çalışan motor yok. Ödemeler işlenmiyor (son sinyal %1, %2 önce).</translation>
    </message>
    <message>
        <source>Reservations are kept. Start an engine to resume processing.</source>
        <translation>Blokeler korunuyor. İşlemlerin sürmesi için bir motor başlatın.</translation>
    </message>
    <message>
        <source>All engines are draining. New payments are not accepted.</source>
        <translation>Tüm motorlar kapanıyor. Yeni ödeme alınmıyor.</translation>
    </message>
    <message>
        <source>Payments in flight are finished or left to another engine.</source>
        <translation>İşlemdeki ödemeler tamamlanır veya başka bir motora bırakılır.</translation>
    </message>
    <message>
        <source>Recovering more than %1 payments after an unclean shutdown.</source>
        <translation>Beklenmedik kapanma sonrası %1 adetten fazla ödeme kurtarılıyor.</translation>
    </message>
    <message numerus="yes">
        <source>Recovering %n payments after an unclean shutdown.</source>
        <translation>
            <numerusform>Beklenmedik kapanma sonrası %n ödeme kurtarılıyor.</numerusform>
        </translation>
    </message>
    <message>
        <source>Each payment resumes or gets a status inquiry when its lease expires. None is charged twice.</source>
        <translation>Kilit süresi dolan her ödeme sürdürülür veya sağlayıcıdan sorgulanır. Mükerrer tahsilat yapılmaz.</translation>
    </message>
    <message>
        <source>Reading from the primary until it recovers. The data is current.</source>
        <translation>Düzelene kadar birincil sunucudan okunuyor. Veriler güncel.</translation>
    </message>
    <message>
        <source>The standby is at least %1 behind.</source>
        <translation>Yedek sunucu en az %1 geride.</translation>
    </message>
    <message>
        <source>The standby is unavailable.</source>
        <translation>Yedek sunucuya ulaşılamıyor.</translation>
    </message>
    <message>
        <source>The standby address does not lead to a standby of this database.</source>
        <translation>Belirtilen adres bu veritabanının yedek sunucusuna ait değil.</translation>
    </message>
    <message>
        <source>Reading from the primary. Check the standby&apos;s connection string.</source>
        <translation>Birincil sunucudan okunuyor. Yedek sunucunun bağlantı bilgilerini kontrol edin.</translation>
    </message>
    <message>
        <source>Reading from the primary</source>
        <translation>Birincil sunucudan okunuyor</translation>
    </message>
    <message>
        <source>Reading from the standby</source>
        <translation>Yedek sunucudan okunuyor</translation>
    </message>
    <message>
        <source>Reading from the standby, %1 behind</source>
        <translation>Yedek sunucudan okunuyor, %1 geride</translation>
    </message>
</context>
<context>
    <name>TableExport</name>
    <message>
        <source>ID</source>
        <translation>Kimlik</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Başlangıç</translation>
    </message>
</context>
<context>
    <name>UnknownWork</name>
    <message>
        <source>assign %1 to me</source>
        <comment>payments</comment>
        <translation>üzerine alma (%1)</translation>
    </message>
    <message>
        <source>unassign %1</source>
        <comment>payments</comment>
        <translation>atamayı kaldırma (%1)</translation>
    </message>
    <message>
        <source>reassign %1 to %2</source>
        <comment>payments, a person</comment>
        <translation>%2 operatörüne atama (%1)</translation>
    </message>
    <message>
        <source>add a note to %1</source>
        <comment>payments</comment>
        <translation>not ekleme (%1)</translation>
    </message>
    <message>
        <source>status inquiry for %1</source>
        <comment>payments</comment>
        <translation>durum sorgusu (%1)</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>Değişiklik yapılmadı.</translation>
    </message>
    <message numerus="yes">
        <source>%n assigned to you.</source>
        <translation>
            <numerusform>%n iş size atandı.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n unassigned.</source>
        <translation>
            <numerusform>%n işin ataması kaldırıldı.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n reassigned.</source>
        <translation>
            <numerusform>%n iş yeni sorumluya atandı.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n queued since %1: no running engine has the recovery role.</source>
        <translation>
            <numerusform>%n sorgu sıraya alındı (%1), ancak recovery rolünde çalışan motor yok.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n status inquiries queued.</source>
        <translation>
            <numerusform>%n durum sorgusu sıraya alındı.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 skipped: %2</source>
        <comment>how many, why</comment>
        <translation>%1 iş atlandı: %2</translation>
    </message>
    <message numerus="yes">
        <source>Note added to %n items.</source>
        <translation>
            <numerusform>%n işe not eklendi.</numerusform>
        </translation>
    </message>
    <message>
        <source>dismiss %1</source>
        <comment>payments</comment>
        <translation>%1 kapatma</translation>
    </message>
    <message>
        <source>send %1 to operations</source>
        <comment>a payment</comment>
        <translation>%1 operasyona iletme</translation>
    </message>
    <message numerus="yes">
        <source>%n dismissed.</source>
        <translation>
            <numerusform>%n kayıt kapatıldı.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>WithdrawalReview</name>
    <message>
        <source>Never</source>
        <translation>Hiç</translation>
    </message>
    <message>
        <source>%1×, first on %2</source>
        <translation>%1 kez, ilki %2</translation>
    </message>
    <message>
        <source>%1; returned %2×</source>
        <translation>%1; %2 kez geri döndü</translation>
    </message>
    <message>
        <source>No limit</source>
        <translation>Limitsiz</translation>
    </message>
    <message>
        <source>Destination</source>
        <translation>Alıcı hesap</translation>
    </message>
    <message>
        <source>Paid there before</source>
        <translation>Önceki ödemeler</translation>
    </message>
    <message>
        <source>Account %1 now</source>
        <translation>Hesap %1, şu an</translation>
    </message>
    <message>
        <source>%1 available, %2 reserved</source>
        <translation>%1 kullanılabilir, %2 bloke</translation>
    </message>
    <message>
        <source>Approval above</source>
        <translation>Onay eşiği</translation>
    </message>
    <message>
        <source>Daily limit</source>
        <translation>Günlük limit</translation>
    </message>
    <message>
        <source>Daily limit used</source>
        <translation>Kullanılan limit</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Açıklama</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Yok</translation>
    </message>
</context>
<context>
    <name>tekil::ui::AccountPicker</name>
    <message>
        <source>Show accounts</source>
        <translation>Hesapları göster</translation>
    </message>
    <message>
        <source>Code, number or name</source>
        <translation>Kod, numara veya ad</translation>
    </message>
    <message>
        <source>Type a code, a number or a name, or press Down for the list.</source>
        <translation>Kod, numara veya ad yazın ya da liste için Aşağı tuşuna basın.</translation>
    </message>
    <message>
        <source>No account matches.</source>
        <translation>Eşleşen hesap yok.</translation>
    </message>
    <message>
        <source>No. %1</source>
        <translation>No %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ActBand</name>
    <message>
        <source>Dismiss</source>
        <translation>Kapat</translation>
    </message>
    <message>
        <source>Resend</source>
        <translation>Yeniden gönder</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ActionBar</name>
    <message>
        <source>More</source>
        <translation>Diğer</translation>
    </message>
</context>
<context>
    <name>tekil::ui::AlarmLine</name>
    <message>
        <source>%1: %2</source>
        <comment>how urgent, the alarm</comment>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>tekil::ui::AlarmStrip</name>
    <message>
        <source>Alarms</source>
        <translation>Alarmlar</translation>
    </message>
    <message>
        <source>none</source>
        <translation>yok</translation>
    </message>
    <message>
        <source>Acknowledge</source>
        <translation>Görüldü</translation>
    </message>
    <message numerus="yes">
        <source>%n more</source>
        <comment>alarms</comment>
        <translation>
            <numerusform>%n alarm daha</numerusform>
        </translation>
    </message>
    <message>
        <source>All</source>
        <comment>alarms</comment>
        <translation>Tümü</translation>
    </message>
    <message>
        <source>All alarms</source>
        <translation>Tüm alarmlar</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Göster</translation>
    </message>
    <message>
        <source>%1, as of %2</source>
        <comment>no alarms, a time</comment>
        <translation>%1, %2 itibarıyla</translation>
    </message>
    <message>
        <source>Not connected. Alarms cannot be acknowledged or snoozed.</source>
        <translation>Bağlantı yok. Alarmlar işaretlenemez veya ertelenemez.</translation>
    </message>
    <message>
        <source>none new</source>
        <translation>yeni alarm yok</translation>
    </message>
    <message>
        <source>loading</source>
        <translation>yükleniyor</translation>
    </message>
    <message>
        <source>Snooze…</source>
        <translation>Ertele…</translation>
    </message>
    <message numerus="yes">
        <source>%n acknowledged or snoozed</source>
        <comment>alarms</comment>
        <translation>
            <numerusform>%n görüldü veya ertelendi</numerusform>
        </translation>
    </message>
    <message>
        <source>Resume withdrawals and refunds…</source>
        <translation>Para çekme ve iadeleri sürdür…</translation>
    </message>
    <message>
        <source>Alarms: %1, level %2</source>
        <translation>Alarm: %1, düzey %2</translation>
    </message>
</context>
<context>
    <name>tekil::ui::AmountSums</name>
    <message>
        <source>%1 total too large to show</source>
        <translation>%1 toplamı gösterilemeyecek kadar büyük</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ChangeTable</name>
    <message>
        <source>Changes</source>
        <translation>Değişiklikler</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ChoiceBox</name>
    <message>
        <source>All</source>
        <translation>Tümü</translation>
    </message>
</context>
<context>
    <name>tekil::ui::CopyBox</name>
    <message>
        <source>Use %1 to %2 characters.</source>
        <translation>%1–%2 karakter girin.</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopyala</translation>
    </message>
    <message>
        <source>Copy: %1</source>
        <translation>Kopyala: %1</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>Kopyalandı</translation>
    </message>
</context>
<context>
    <name>tekil::ui::CountTabs</name>
    <message numerus="yes">
        <source>%1, %n</source>
        <comment>a tab&apos;s word and how many</comment>
        <translation>
            <numerusform>%1, %n</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::DayField</name>
    <message>
        <source>Previous month</source>
        <translation>Önceki ay</translation>
    </message>
    <message>
        <source>Next month</source>
        <translation>Sonraki ay</translation>
    </message>
    <message>
        <source>Open calendar</source>
        <translation>Takvimi aç</translation>
    </message>
    <message>
        <source>Type a date, or press Down for a calendar.</source>
        <translation>Tarih yazın veya takvim için Aşağı tuşuna basın.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::DemoMenu</name>
    <message>
        <source>Demo</source>
        <translation>Demo</translation>
    </message>
    <message>
        <source>Retry storm</source>
        <translation>Yeniden deneme fırtınası</translation>
    </message>
    <message>
        <source>Provider outage</source>
        <translation>Sağlayıcı kesintisi</translation>
    </message>
    <message>
        <source>Payday burst</source>
        <translation>Maaş günü yoğunluğu</translation>
    </message>
    <message>
        <source>This console is not running the demo&apos;s engine</source>
        <translation>Demo motoru bu konsolda çalışmıyor</translation>
    </message>
    <message>
        <source>Relay stopped</source>
        <translation>Aktarıcı durdu</translation>
    </message>
    <message>
        <source>Scenarios last %1 seconds; the relay stops for %2</source>
        <translation>Senaryolar %1 saniye sürer; aktarıcı %2 saniye durur</translation>
    </message>
    <message>
        <source>Try a payment…</source>
        <translation>Ödeme dene…</translation>
    </message>
    <message>
        <source>Try a payment</source>
        <translation>Ödeme dene</translation>
    </message>
    <message>
        <source>Sent as the merchant shop, to the simulated bank. No real money moves.</source>
        <translation>shop işyeri adına simüle bankaya gönderilir. Gerçek para hareketi olmaz.</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Kapat</translation>
    </message>
    <message>
        <source>Demo: traffic stopped</source>
        <translation>Demo: trafik durdu</translation>
    </message>
    <message>
        <source>The workspace has reached %1 GB, or its disk is almost full</source>
        <translation>Çalışma alanı %1 GB sınırına ulaştı veya disk dolmak üzere</translation>
    </message>
</context>
<context>
    <name>tekil::ui::DemoStartPage</name>
    <message>
        <source>Waiting for another process that uses the workspace</source>
        <translation>Çalışma alanını kullanan başka bir işlem bekleniyor</translation>
    </message>
    <message>
        <source>Preparing the database</source>
        <translation>Veritabanı hazırlanıyor</translation>
    </message>
    <message>
        <source>Adding operators, merchants and customers</source>
        <translation>Operatörler, işyerleri ve müşteriler ekleniyor</translation>
    </message>
    <message>
        <source>Processing a month of payments</source>
        <translation>Bir aylık ödeme işleniyor</translation>
    </message>
    <message>
        <source>Adding settlement files, refunds and approvals</source>
        <translation>Mutabakat dosyaları, iadeler ve onaylar ekleniyor</translation>
    </message>
    <message>
        <source>Counting the metrics</source>
        <translation>Metrikler hesaplanıyor</translation>
    </message>
    <message>
        <source>Starting the demo</source>
        <translation>Demo başlatılıyor</translation>
    </message>
    <message>
        <source>Signing in as %1</source>
        <translation>%1 olarak oturum açılıyor</translation>
    </message>
    <message>
        <source>The first start fills a local database with a month of history. The banks are simulated, and no real money moves.</source>
        <translation>İlk açılışta yerel veritabanı bir aylık geçmişle doldurulur. Bankalar simüledir; gerçek para hareket etmez.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::Desk</name>
    <message>
        <source>Stop the engine?</source>
        <translation>Motor durdurulsun mu?</translation>
    </message>
    <message>
        <source>Stop engine</source>
        <translation>Motoru durdur</translation>
    </message>
    <message numerus="yes">
        <source>%n payments are in flight.</source>
        <translation>
            <numerusform>%n ödeme işlemde.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n requests were received in the last minute.</source>
        <translation>
            <numerusform>Son bir dakikada %n istek alındı.</numerusform>
        </translation>
    </message>
    <message>
        <source>Payments in flight are finished or left to another engine first. Merchants get no response until an engine is running.</source>
        <translation>Önce işlemdeki ödemeler tamamlanır veya başka bir motora bırakılır. Bir motor çalışana kadar işyerleri yanıt alamaz.</translation>
    </message>
    <message>
        <source>Keep running</source>
        <translation>Çalışmaya devam etsin</translation>
    </message>
    <message>
        <source>Shutting down</source>
        <translation>Kapanıyor</translation>
    </message>
    <message>
        <source>Finishing payments in flight, then closing the workspace.</source>
        <translation>İşlemdeki ödemeler tamamlanıyor; ardından çalışma alanı kapatılacak.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::DeskPage</name>
    <message>
        <source>Columns</source>
        <translation>Sütunlar</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>Dışa aktar</translation>
    </message>
</context>
<context>
    <name>tekil::ui::EntriesBlock</name>
    <message>
        <source>Entries</source>
        <translation>Kayıtlar</translation>
    </message>
    <message>
        <source>debit</source>
        <translation>borç</translation>
    </message>
    <message>
        <source>credit</source>
        <translation>alacak</translation>
    </message>
    <message>
        <source>Total</source>
        <translation>Toplam</translation>
    </message>
    <message>
        <source>each</source>
        <translation>her yan</translation>
    </message>
    <message>
        <source>off by</source>
        <translation>fark</translation>
    </message>
</context>
<context>
    <name>tekil::ui::EnvironmentTag</name>
    <message>
        <source>Environment: %1</source>
        <translation>Ortam: %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::FactsList</name>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>tekil::ui::FilterBar</name>
    <message>
        <source>Filter</source>
        <translation>Filtre</translation>
    </message>
    <message>
        <source>%1 This filter was not applied.</source>
        <translation>%1 Bu filtre uygulanmadı.</translation>
    </message>
    <message>
        <source>Filters</source>
        <translation>Filtreler</translation>
    </message>
</context>
<context>
    <name>tekil::ui::FilterPanel</name>
    <message>
        <source>%1: comparison</source>
        <translation>%1: karşılaştırma</translation>
    </message>
    <message>
        <source>%1 from</source>
        <translation>%1, ilk gün</translation>
    </message>
    <message>
        <source>%1 to</source>
        <translation>%1, son gün</translation>
    </message>
    <message>
        <source>Maximum amount</source>
        <translation>En yüksek tutar</translation>
    </message>
</context>
<context>
    <name>tekil::ui::FindBox</name>
    <message>
        <source>No results for “%1”.</source>
        <translation>“%1” için sonuç bulunamadı.</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>Ara</translation>
    </message>
    <message>
        <source>Search ID, key, invoice, customer, amount, account</source>
        <translation>Ödeme, anahtar, fatura, müşteri, tutar, hesap ara</translation>
    </message>
    <message>
        <source>Key, invoice, customer, merchant or page</source>
        <translation>Anahtar, fatura, müşteri, işyeri, sayfa</translation>
    </message>
</context>
<context>
    <name>tekil::ui::FindResults</name>
    <message numerus="yes">
        <source>%n results</source>
        <translation>
            <numerusform>%n sonuç</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::FirstRunPage</name>
    <message>
        <source>This workspace already has operators.</source>
        <translation>Bu çalışma alanında zaten operatör var.</translation>
    </message>
    <message>
        <source>Go back and sign in.</source>
        <translation>Geri dönüp oturum açın.</translation>
    </message>
    <message>
        <source>Could not save the setup.</source>
        <translation>Kurulum kaydedilemedi.</translation>
    </message>
    <message>
        <source>Set up this workspace</source>
        <translation>Çalışma alanı kurulumu</translation>
    </message>
    <message>
        <source>A workspace is a database and a payment engine on this computer. Five steps lead to a first payment.</source>
        <translation>Çalışma alanı, bu bilgisayarda çalışan bir veritabanı ve ödeme motorudur. Beş adımda ilk ödemenizi yapabilirsiniz.</translation>
    </message>
    <message>
        <source>Add the first operators</source>
        <translation>İlk operatörleri ekleyin</translation>
    </message>
    <message>
        <source>An admin requests setup changes, and finance approves them and all money movements. Large amounts, and requests from finance, need a second finance operator.</source>
        <translation>Tanım değişikliklerini yönetici talep eder; bunları ve para hareketlerini finans onaylar. Yüksek tutarlar ve finansın kendi talepleri için ikinci bir finans operatörü gerekir.</translation>
    </message>
    <message>
        <source>Add a provider</source>
        <translation>Sağlayıcı ekleyin</translation>
    </message>
    <message>
        <source>The provider charges the customer. The simulated bank runs in this console and accepts every payment.</source>
        <translation>Müşteriden tahsilatı sağlayıcı yapar. Banka simülatörü bu konsolda çalışır ve her ödemeyi kabul eder.</translation>
    </message>
    <message>
        <source>Add a merchant and an account</source>
        <translation>İşyeri ve hesap ekleyin</translation>
    </message>
    <message>
        <source>The merchant sends payments with its API key. They are debited from this customer account.</source>
        <translation>İşyeri ödemeleri API anahtarıyla gönderir. Tutarlar bu müşteri hesabından düşülür.</translation>
    </message>
    <message>
        <source>The workspace is ready</source>
        <translation>Çalışma alanı hazır</translation>
    </message>
    <message>
        <source>Copy the passwords and keys below now. They are not stored and cannot be shown again.</source>
        <translation>Aşağıdaki parola ve anahtarları şimdi kopyalayın. Bunlar saklanmaz ve tekrar gösterilemez.</translation>
    </message>
    <message>
        <source>Tekil · step %1 of %2</source>
        <translation>Tekil · adım %1/%2</translation>
    </message>
    <message>
        <source>Admin</source>
        <translation>Yönetici</translation>
    </message>
    <message>
        <source>Finance</source>
        <translation>Finans</translation>
    </message>
    <message>
        <source>Second finance operator (recommended)</source>
        <translation>İkinci finans operatörü (önerilir)</translation>
    </message>
    <message>
        <source>Operations (optional)</source>
        <translation>Operasyon (isteğe bağlı)</translation>
    </message>
    <message>
        <source>The merchant&apos;s name: lower-case letters, digits, _ and -.</source>
        <translation>İşyerinin adı: küçük harf (a–z), rakam, _ ve - kullanın.</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Geri</translation>
    </message>
    <message>
        <source>Finish with operators only</source>
        <translation>Yalnızca operatörlerle bitir</translation>
    </message>
    <message>
        <source>Create</source>
        <translation>Oluştur</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>İleri</translation>
    </message>
    <message>
        <source>Connect to another database</source>
        <translation>Başka veritabanına bağlan</translation>
    </message>
    <message>
        <source>Save the passwords and keys first.</source>
        <translation>Önce parolaları ve anahtarları kaydedin.</translation>
    </message>
    <message>
        <source>They cannot be shown again. Then tick the box below.</source>
        <translation>Bunlar bir daha gösterilemez. Ardından aşağıdaki kutuyu işaretleyin.</translation>
    </message>
    <message>
        <source>I have saved the passwords and keys</source>
        <translation>Parolaları ve anahtarları kaydettim</translation>
    </message>
    <message>
        <source>Sign in as %1</source>
        <translation>%1 olarak oturum aç</translation>
    </message>
</context>
<context>
    <name>tekil::ui::FlowDiagram</name>
    <message>
        <source>new key</source>
        <translation>yeni anahtar</translation>
    </message>
    <message>
        <source>Requests</source>
        <comment>API requests</comment>
        <translation>İstekler</translation>
    </message>
    <message>
        <source>Replayed</source>
        <translation>Tekrar yanıtı</translation>
    </message>
    <message>
        <source>409 in progress</source>
        <translation>409 işleniyor</translation>
    </message>
    <message>
        <source>409 invoice paid</source>
        <translation>409 fatura ödenmiş</translation>
    </message>
    <message>
        <source>422 other payload</source>
        <translation>422 farklı içerik</translation>
    </message>
    <message>
        <source>Checkouts and holds</source>
        <translation>Ödeme sayfası, provizyon</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%2: %1</translation>
    </message>
    <message>
        <source>Idempotency state machine</source>
        <translation>Idempotency durum makinesi</translation>
    </message>
    <message>
        <source>No second effect</source>
        <translation>İkinci etki yok</translation>
    </message>
    <message>
        <source>No duplicates</source>
        <translation>Tekrar yok</translation>
    </message>
</context>
<context>
    <name>tekil::ui::FormDialog</name>
    <message>
        <source>Cancel</source>
        <translation>Vazgeç</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>Girdiğiniz bilgiler silinsin mi?</translation>
    </message>
    <message>
        <source>Keep editing</source>
        <translation>Düzenlemeye devam et</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Sil</translation>
    </message>
</context>
<context>
    <name>tekil::ui::HelpWindow</name>
    <message>
        <source>Help</source>
        <translation>Yardım</translation>
    </message>
    <message>
        <source>No results.</source>
        <translation>Sonuç bulunamadı.</translation>
    </message>
    <message>
        <source>Search the guide</source>
        <translation>Kılavuzda ara</translation>
    </message>
    <message>
        <source>Search results</source>
        <translation>Arama sonuçları</translation>
    </message>
    <message>
        <source>Contents</source>
        <translation>İçindekiler</translation>
    </message>
</context>
<context>
    <name>tekil::ui::InspectorHeader</name>
    <message>
        <source>Close</source>
        <translation>Kapat</translation>
    </message>
    <message>
        <source>%1 %2, %3</source>
        <translation>%1 %2, %3</translation>
    </message>
    <message>
        <source>A request is pending approval.</source>
        <translation>Onay bekleyen bir talep var.</translation>
    </message>
    <message>
        <source>Copy ID</source>
        <translation>Kimliği kopyala</translation>
    </message>
    <message>
        <source>Copy summary</source>
        <translation>Özeti kopyala</translation>
    </message>
    <message>
        <source>Open in new window</source>
        <translation>Yeni pencerede aç</translation>
    </message>
</context>
<context>
    <name>tekil::ui::LinkList</name>
    <message>
        <source>From account %1</source>
        <translation>Gönderen hesap %1</translation>
    </message>
    <message>
        <source>To account %1</source>
        <translation>Alıcı hesap %1</translation>
    </message>
    <message>
        <source>Approval request: %1 · %2</source>
        <translation>Onay talebi: %1 · %2</translation>
    </message>
    <message>
        <source>Case %1, open: %2</source>
        <translation>Vaka %1, açık: %2</translation>
    </message>
    <message>
        <source>Case %1, resolved: %2</source>
        <translation>Vaka %1, çözüldü: %2</translation>
    </message>
    <message>
        <source>Message %1 is parked</source>
        <translation>%1 mesajı askıda</translation>
    </message>
    <message>
        <source>Message %1 is not delivered yet</source>
        <translation>%1 mesajı henüz iletilmedi</translation>
    </message>
    <message>
        <source>Payout of %1</source>
        <translation>%1 tutarında hakediş</translation>
    </message>
    <message>
        <source>Settlement line of %1: %2, line %3</source>
        <translation>%1 mutabakat satırı: %2, satır %3</translation>
    </message>
    <message>
        <source>Bank entry of %1: %2, line %3</source>
        <translation>%1 banka hareketi: %2, satır %3</translation>
    </message>
    <message>
        <source>Refund of %1: %2</source>
        <comment>money, a state</comment>
        <translation>%1 iade: %2</translation>
    </message>
    <message>
        <source>Dispute of %1: %2</source>
        <translation>%1 tutarında itiraz: %2</translation>
    </message>
    <message>
        <source>Other payment of this invoice, %1: %2</source>
        <translation>Bu faturanın diğer ödemesi, %1: %2</translation>
    </message>
    <message>
        <source>Payment of %1: %2</source>
        <translation>%1 tutarında ödeme: %2</translation>
    </message>
    <message>
        <source>Open: %1</source>
        <translation>Aç: %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ListPage</name>
    <message>
        <source>as of %1</source>
        <translation>%1 itibarıyla</translation>
    </message>
    <message>
        <source>%1 selected: %2</source>
        <translation>%1 seçili: %2</translation>
    </message>
    <message>
        <source>searching</source>
        <translation>aranıyor</translation>
    </message>
    <message>
        <source>The previous action is still in progress.</source>
        <translation>Önceki işlem sürüyor.</translation>
    </message>
    <message>
        <source>Not connected. Actions are unavailable.</source>
        <translation>Bağlantı yok. Şu anda işlem yapılamaz.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a list, its rows</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1: %2 or more</source>
        <translation>%1: en az %2</translation>
    </message>
    <message>
        <source>Filter by this value</source>
        <translation>Bu değere göre filtrele</translation>
    </message>
    <message>
        <source>Rows to show</source>
        <translation>Gösterilecek satırlar</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ListSource</name>
    <message>
        <source>The filter is not valid.</source>
        <translation>Filtre geçersiz.</translation>
    </message>
    <message>
        <source>Correct or clear the filter.</source>
        <translation>Filtreyi düzeltin veya temizleyin.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::LiveState</name>
    <message>
        <source>Connection: %1</source>
        <translation>Bağlantı: %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::LockBand</name>
    <message>
        <source>Not connected. Alarms and counts are not known.</source>
        <translation>Bağlantı yok. Alarmlar ve sayılar bilinmiyor.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a page, its count</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>No alarms.</source>
        <translation>Alarm yok.</translation>
    </message>
    <message>
        <source>Alarm level %1. Alarms: %2, of which new: %3.</source>
        <translation>Alarm düzeyi %1. Alarm sayısı: %2, yeni olan: %3.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::MainWindow</name>
    <message>
        <source>Sign out</source>
        <translation>Oturumu kapat</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>Yardım</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>Duraklatıldı</translation>
    </message>
    <message>
        <source>Connected</source>
        <translation>Bağlı</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>Bağlı değil</translation>
    </message>
    <message>
        <source>Engine %1</source>
        <translation>Motor %1</translation>
    </message>
    <message>
        <source>Lock</source>
        <translation>Kilitle</translation>
    </message>
    <message>
        <source>Never</source>
        <comment>lock</comment>
        <translation>Hiçbir zaman</translation>
    </message>
    <message numerus="yes">
        <source>After %n minutes</source>
        <comment>lock</comment>
        <translation>
            <numerusform>%n dakika sonra</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, locked</source>
        <comment>who is signed in</comment>
        <translation>%1, kilitli</translation>
    </message>
    <message>
        <source>Not encrypted</source>
        <translation>Şifrelenmemiş</translation>
    </message>
    <message>
        <source>Searching for %1</source>
        <comment>how long</comment>
        <translation>%1 süredir aranıyor</translation>
    </message>
    <message>
        <source>local workspace</source>
        <translation>yerel çalışma alanı</translation>
    </message>
    <message>
        <source>Sign in as another operator…</source>
        <translation>Başka bir operatörle oturum aç…</translation>
    </message>
    <message>
        <source>Lock when idle</source>
        <translation>Boştayken kilitle</translation>
    </message>
    <message>
        <source>Dark theme</source>
        <translation>Koyu tema</translation>
    </message>
    <message>
        <source>Light theme</source>
        <translation>Açık tema</translation>
    </message>
    <message>
        <source>Local time</source>
        <translation>Yerel saat</translation>
    </message>
    <message>
        <source>UTC time</source>
        <translation>UTC saati</translation>
    </message>
    <message>
        <source>%1 · updated %2 ago</source>
        <comment>connected or not, how old</comment>
        <translation>%1 · %2 önce güncellendi</translation>
    </message>
    <message>
        <source>Local socket</source>
        <translation>Yerel soket</translation>
    </message>
    <message>
        <source>Database traffic is not encrypted. Connect with sslmode=verify-full.</source>
        <translation>Veritabanı trafiği şifrelenmiyor. sslmode=verify-full ile bağlanın.</translation>
    </message>
    <message>
        <source>Change password…</source>
        <translation>Parolayı değiştir…</translation>
    </message>
    <message>
        <source>Workspace settings…</source>
        <translation>Çalışma alanı ayarları…</translation>
    </message>
    <message>
        <source>Switch connection</source>
        <translation>Bağlantı değiştir</translation>
    </message>
    <message>
        <source>Another database…</source>
        <translation>Başka bir veritabanı…</translation>
    </message>
    <message>
        <source>Wait until the work in progress has finished.</source>
        <translation>Süren iş bitene kadar bekleyin.</translation>
    </message>
    <message>
        <source>Wait until the connection is back.</source>
        <translation>Bağlantı geri gelene kadar bekleyin.</translation>
    </message>
    <message>
        <source>Close the open form or dialog first.</source>
        <translation>Önce açık formu veya pencereyi kapatın.</translation>
    </message>
    <message>
        <source>Close the Import tab first.</source>
        <translation>Önce İçe aktarma sekmesini kapatın.</translation>
    </message>
    <message>
        <source>Finish the work in the other window first.</source>
        <translation>Önce diğer penceredeki işi bitirin.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::MessageBand</name>
    <message>
        <source>Close</source>
        <translation>Kapat</translation>
    </message>
</context>
<context>
    <name>tekil::ui::MetadataBlock</name>
    <message>
        <source>Metadata</source>
        <translation>Üst veri</translation>
    </message>
    <message>
        <source>Metadata of refund …%1</source>
        <translation>İadenin üst verisi (…%1)</translation>
    </message>
</context>
<context>
    <name>tekil::ui::NewsBand</name>
    <message>
        <source>Show</source>
        <translation>Göster</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Kapat</translation>
    </message>
    <message numerus="yes">
        <source>Dismiss (%n more)</source>
        <translation>
            <numerusform>Kapat (%n bildirim daha)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::PageTitle</name>
    <message>
        <source>Pages</source>
        <translation>Sayfalar</translation>
    </message>
</context>
<context>
    <name>tekil::ui::PasswordDialog</name>
    <message>
        <source>Change password</source>
        <translation>Parolayı değiştir</translation>
    </message>
    <message>
        <source>You are then signed out, and sign in with the new password.</source>
        <translation>Oturumunuz kapanacak; yeni parolanızla tekrar giriş yapın.</translation>
    </message>
    <message>
        <source>The two passwords differ.</source>
        <translation>Parolalar eşleşmiyor.</translation>
    </message>
    <message>
        <source>This password is wrong.</source>
        <translation>Parola hatalı.</translation>
    </message>
    <message>
        <source>Could not check the current password.</source>
        <translation>Mevcut parola doğrulanamadı.</translation>
    </message>
    <message>
        <source>Sign out, then try the new password and the old one.</source>
        <translation>Oturumu kapatın; önce yeni, sonra eski parolayı deneyin.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::PeriodPicker</name>
    <message>
        <source>“%1” is not a date between 2000 and 2199.</source>
        <translation>“%1”, 2000 ile 2199 arasında bir tarih değil.</translation>
    </message>
    <message>
        <source>The start date cannot be after the end date.</source>
        <translation>Başlangıç tarihi bitiş tarihinden sonra olamaz.</translation>
    </message>
    <message>
        <source>The start date cannot be in the future.</source>
        <translation>Başlangıç tarihi gelecekte olamaz.</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>Bugün</translation>
    </message>
    <message>
        <source>Yesterday</source>
        <translation>Dün</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>Son 7 gün</translation>
    </message>
    <message>
        <source>Last 30 days</source>
        <translation>Son 30 gün</translation>
    </message>
    <message>
        <source>This month</source>
        <translation>Bu ay</translation>
    </message>
    <message>
        <source>Last month</source>
        <translation>Geçen ay</translation>
    </message>
    <message>
        <source>Last 90 days</source>
        <translation>Son 90 gün</translation>
    </message>
    <message>
        <source>Last 12 months</source>
        <translation>Son 12 ay</translation>
    </message>
    <message>
        <source>Custom period</source>
        <translation>Özel dönem</translation>
    </message>
    <message>
        <source>Period</source>
        <translation>Dönem</translation>
    </message>
    <message>
        <source>First day</source>
        <translation>İlk gün</translation>
    </message>
    <message>
        <source>Last day</source>
        <translation>Son gün</translation>
    </message>
</context>
<context>
    <name>tekil::ui::PersonButton</name>
    <message>
        <source>Signed in as %1, %2</source>
        <translation>Oturum: %1, %2</translation>
    </message>
</context>
<context>
    <name>tekil::ui::PolledPage</name>
    <message>
        <source>as of %1</source>
        <translation>%1 itibarıyla</translation>
    </message>
</context>
<context>
    <name>tekil::ui::PostingTable</name>
    <message>
        <source>credit %1</source>
        <translation>alacak %1</translation>
    </message>
    <message>
        <source>debit %1</source>
        <translation>borç %1</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>Hesap</translation>
    </message>
    <message>
        <source>Debit</source>
        <translation>Borç</translation>
    </message>
    <message>
        <source>Credit</source>
        <translation>Alacak</translation>
    </message>
    <message>
        <source>Entries to be posted</source>
        <translation>Oluşacak muhasebe kayıtları</translation>
    </message>
    <message>
        <source>total %1 %2, debit %3, credit %4</source>
        <translation>toplam %1 %2, borç %3, alacak %4</translation>
    </message>
    <message>
        <source>debits equal credits</source>
        <translation>borç ve alacak eşit</translation>
    </message>
    <message>
        <source>debits and credits differ</source>
        <translation>borç ve alacak eşit değil</translation>
    </message>
    <message>
        <source>Total</source>
        <translation>Toplam</translation>
    </message>
</context>
<context>
    <name>tekil::ui::Rail</name>
    <message>
        <source>Pages</source>
        <translation>Sayfalar</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n pending</source>
        <translation>
            <numerusform>%1, bekleyen %n</numerusform>
        </translation>
    </message>
    <message>
        <source>More</source>
        <comment>pages</comment>
        <translation>Daha fazla</translation>
    </message>
</context>
<context>
    <name>tekil::ui::RecordActions</name>
    <message>
        <source>Not connected. Requests are unavailable.</source>
        <translation>Bağlantı yok. Şu anda talep oluşturulamaz.</translation>
    </message>
    <message>
        <source>Inquire now</source>
        <translation>Sorgula</translation>
    </message>
    <message>
        <source>Resolve</source>
        <translation>Sonuçlandır</translation>
    </message>
    <message>
        <source>Capture…</source>
        <translation>Provizyonu kapat…</translation>
    </message>
    <message>
        <source>Cancel payment…</source>
        <translation>Ödemeyi iptal et…</translation>
    </message>
    <message>
        <source>Request refund…</source>
        <translation>İade talep et…</translation>
    </message>
    <message>
        <source>Open at provider</source>
        <translation>Sağlayıcıda aç</translation>
    </message>
    <message>
        <source>Update…</source>
        <translation>Güncelle…</translation>
    </message>
    <message>
        <source>Open customer</source>
        <translation>Müşteriyi aç</translation>
    </message>
    <message>
        <source>Add note…</source>
        <translation>Not ekle…</translation>
    </message>
    <message>
        <source>Record dispute…</source>
        <translation>İtiraz kaydet…</translation>
    </message>
    <message>
        <source>Copy summary</source>
        <translation>Özeti kopyala</translation>
    </message>
    <message>
        <source>Note added.</source>
        <translation>Not eklendi.</translation>
    </message>
    <message>
        <source>Status inquiry queued.</source>
        <translation>Durum sorgusu kuyruğa alındı.</translation>
    </message>
    <message>
        <source>No browser is available, so the link was copied.</source>
        <translation>Tarayıcı olmadığı için bağlantı kopyalandı.</translation>
    </message>
    <message>
        <source>Request match…</source>
        <translation>Eşleştirme iste…</translation>
    </message>
    <message>
        <source>Refund the extra charge…</source>
        <translation>Fazla tahsilatı iade et…</translation>
    </message>
    <message>
        <source>Answer support…</source>
        <translation>Desteği yanıtla…</translation>
    </message>
    <message>
        <source>Dismiss…</source>
        <translation>Kapat…</translation>
    </message>
    <message>
        <source>Send to operations…</source>
        <translation>Operasyona ilet…</translation>
    </message>
    <message>
        <source>Refund again…</source>
        <translation>Yeniden iade et…</translation>
    </message>
    <message>
        <source>Send to operations</source>
        <translation>Operasyona ilet</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>İlet</translation>
    </message>
    <message>
        <source>Answer support</source>
        <translation>Desteği yanıtlayın</translation>
    </message>
    <message>
        <source>Support can read this note. The payment leaves the inbox.</source>
        <translation>Destek bu notu okuyabilir. Ödeme iş kutusundan çıkar.</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>Yanıtla</translation>
    </message>
    <message>
        <source>Dismiss the failed refund</source>
        <translation>Başarısız iadeyi kapatın</translation>
    </message>
    <message>
        <source>Say why the refund is not repeated. No money moves.</source>
        <translation>İadenin neden yinelenmediğini yazın. Para hareketi olmaz.</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Kapat</translation>
    </message>
    <message>
        <source>The payment is in operations&apos; inbox.</source>
        <translation>Ödeme operasyonun iş kutusunda.</translation>
    </message>
    <message>
        <source>invoice %1</source>
        <translation>fatura %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::RecordInspector</name>
    <message>
        <source>Not connected. Actions are unavailable.</source>
        <translation>Bağlantı yok. Şu anda işlem yapılamaz.</translation>
    </message>
    <message>
        <source>A request is already pending approval.</source>
        <translation>Zaten onay bekleyen bir talep var.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::RecordModel</name>
    <message>
        <source>%1: %2</source>
        <comment>column and its value, for a screen reader</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>request pending approval</source>
        <translation>onay bekleyen talep var</translation>
    </message>
</context>
<context>
    <name>tekil::ui::RecordPane</name>
    <message>
        <source>Show request</source>
        <translation>Talebi göster</translation>
    </message>
</context>
<context>
    <name>tekil::ui::RecordSummary</name>
    <message>
        <source>if charged</source>
        <translation>tahsil edildiyse</translation>
    </message>
    <message>
        <source>if paid</source>
        <translation>ödendiyse</translation>
    </message>
    <message>
        <source>if not charged</source>
        <translation>edilmediyse</translation>
    </message>
    <message>
        <source>if not paid</source>
        <translation>ödenmediyse</translation>
    </message>
    <message>
        <source>Related</source>
        <translation>İlgili kayıtlar</translation>
    </message>
    <message>
        <source>none posted</source>
        <translation>kayıt yok</translation>
    </message>
    <message>
        <source>none posted; if charged:</source>
        <translation>kayıt yok; tahsil edilirse:</translation>
    </message>
    <message>
        <source>fees, refunds and adjustments</source>
        <translation>ücretler, iadeler ve düzeltmeler</translation>
    </message>
    <message>
        <source>corrected</source>
        <translation>düzeltildi</translation>
    </message>
    <message>
        <source>A refund of %1 failed, so the customer has not received it.</source>
        <translation>%1 tutarındaki iade başarısız oldu; müşteri parayı almadı.</translation>
    </message>
    <message>
        <source>Support has sent this payment to operations.</source>
        <translation>Destek bu ödemeyi operasyona iletti.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::RecordTable</name>
    <message>
        <source>Try again</source>
        <translation>Yeniden dene</translation>
    </message>
    <message>
        <source>Reset columns</source>
        <translation>Sütunları sıfırla</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>Yükleniyor…</translation>
    </message>
    <message numerus="yes">
        <source>Show %n new</source>
        <comment>rows that arrived above</comment>
        <translation>
            <numerusform>%n yeni kaydı göster</numerusform>
        </translation>
    </message>
    <message>
        <source>Copy value</source>
        <translation>Değeri kopyala</translation>
    </message>
    <message>
        <source>Copy selected rows</source>
        <translation>Seçili satırları kopyala</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ResponseList</name>
    <message>
        <source>replayed</source>
        <translation>yeniden döndü</translation>
    </message>
    <message>
        <source>insufficient funds</source>
        <translation>yetersiz bakiye</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>işleniyor</translation>
    </message>
    <message>
        <source>other payload</source>
        <translation>farklı içerik</translation>
    </message>
    <message>
        <source>No response</source>
        <translation>Yanıt yok</translation>
    </message>
    <message>
        <source>Responses</source>
        <translation>Yanıtlar</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>İstek</translation>
    </message>
    <message>
        <source>Response</source>
        <translation>Yanıt</translation>
    </message>
    <message>
        <source>Count</source>
        <translation>Adet</translation>
    </message>
    <message>
        <source>Body of the selected response</source>
        <translation>Seçili yanıtın gövdesi</translation>
    </message>
    <message>
        <source>declined</source>
        <translation>reddedildi</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ResumeDialog</name>
    <message>
        <source>Resume withdrawals and refunds</source>
        <translation>Para çekme ve iadeleri sürdür</translation>
    </message>
    <message>
        <source>The database may have forgotten withdrawals and refunds that were paid. If a merchant retries one, it is paid again. First compare them with each provider&apos;s records, and make sure that merchants do not retry the missing ones.</source>
        <translation>Ödenmiş bazı para çekme ve iade işlemleri veritabanında eksik olabilir. İşyeri bunlardan birini yeniden denerse tutar tekrar ödenir. Önce her sağlayıcının kayıtlarıyla karşılaştırın ve işyerlerinin eksik işlemleri yeniden denemeyeceğinden emin olun.</translation>
    </message>
    <message>
        <source>What you have checked</source>
        <translation>Yaptığınız kontroller</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Sürdür</translation>
    </message>
    <message>
        <source>Describe your checks for the audit log.</source>
        <translation>Denetim kaydı için kontrollerinizi yazın.</translation>
    </message>
    <message>
        <source>resume withdrawals and refunds</source>
        <translation>para çekme ve iadeleri sürdürme</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ReturnPage</name>
    <message>
        <source>You can close this tab. The Tekil console shows the payment&apos;s outcome.</source>
        <translation>Bu sekmeyi kapatabilirsiniz. Ödemenin sonucu Tekil konsolunda görünür.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::SequenceDiagram</name>
    <message>
        <source>Key history</source>
        <translation>Anahtar geçmişi</translation>
    </message>
</context>
<context>
    <name>tekil::ui::Session</name>
    <message>
        <source>no response for 8 s</source>
        <translation>8 saniyedir yanıt yok</translation>
    </message>
</context>
<context>
    <name>tekil::ui::SetupForm</name>
    <message>
        <source>This value is too large.</source>
        <translation>Bu değer çok büyük.</translation>
    </message>
    <message>
        <source>Enter a whole number.</source>
        <translation>Tam sayı girin.</translation>
    </message>
    <message>
        <source>Enter a number such as %1.</source>
        <translation>%1 biçiminde bir sayı girin.</translation>
    </message>
    <message>
        <source>Select a value.</source>
        <translation>Seçim yapın.</translation>
    </message>
    <message>
        <source>Enter a value.</source>
        <translation>Bu alan zorunludur.</translation>
    </message>
    <message>
        <source>Enter an amount above zero.</source>
        <translation>Sıfırdan büyük bir tutar girin.</translation>
    </message>
    <message>
        <source>%1 has no decimals.</source>
        <translation>%1 tutarlarında ondalık kullanılmaz.</translation>
    </message>
    <message>
        <source>%1 has %2 decimals.</source>
        <translation>%1 için en fazla %2 ondalık basamak girin.</translation>
    </message>
    <message>
        <source>%1: unit</source>
        <translation>%1: birim</translation>
    </message>
    <message>
        <source>Did you mean %1?</source>
        <translation>%1 mi demek istediniz?</translation>
    </message>
    <message>
        <source>For three decimals, add a zero at the end.</source>
        <translation>Üç ondalık basamak için sona bir sıfır ekleyin.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::Shape</name>
    <message>
        <source>Processing</source>
        <translation>İşleniyor</translation>
    </message>
    <message>
        <source>Completed</source>
        <translation>Tamamlandı</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Başarısız</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Belirsiz</translation>
    </message>
    <message>
        <source>Active</source>
        <translation>Aktif</translation>
    </message>
    <message>
        <source>Finalized</source>
        <translation>Kesinleşti</translation>
    </message>
    <message>
        <source>Released</source>
        <translation>Kaldırıldı</translation>
    </message>
    <message>
        <source>Alarm 1</source>
        <translation>Alarm 1</translation>
    </message>
    <message>
        <source>Alarm 1, acknowledged</source>
        <translation>Alarm 1, görüldü</translation>
    </message>
    <message>
        <source>Alarm 2</source>
        <translation>Alarm 2</translation>
    </message>
    <message>
        <source>Alarm 3</source>
        <translation>Alarm 3</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Uyarı</translation>
    </message>
    <message>
        <source>Pending</source>
        <translation>Bekliyor</translation>
    </message>
    <message>
        <source>Out of date</source>
        <translation>Güncel değil</translation>
    </message>
    <message>
        <source>Awaiting customer</source>
        <translation>Müşteri bekleniyor</translation>
    </message>
    <message>
        <source>Authorized</source>
        <translation>Provizyonda</translation>
    </message>
    <message>
        <source>Canceled</source>
        <translation>İptal edildi</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ShelveDialog</name>
    <message numerus="yes">
        <source>%n minutes</source>
        <translation>
            <numerusform>%n dakika</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n hours</source>
        <translation>
            <numerusform>%n saat</numerusform>
        </translation>
    </message>
    <message>
        <source>Snooze alarm</source>
        <translation>Alarmı ertele</translation>
    </message>
    <message>
        <source>%1. The alarm is hidden for all operators until the snooze ends.</source>
        <translation>%1. Alarm, süre dolana kadar tüm operatörler için gizlenir.</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Süre</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Gerekçe</translation>
    </message>
    <message>
        <source>Snooze</source>
        <translation>Ertele</translation>
    </message>
    <message>
        <source>Enter a reason.</source>
        <translation>Gerekçe girin.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::SignInPage</name>
    <message>
        <source>The workspace is not ready yet.</source>
        <translation>Çalışma alanı henüz hazır değil.</translation>
    </message>
    <message>
        <source>Signing in…</source>
        <translation>Oturum açılıyor…</translation>
    </message>
    <message>
        <source>This login is disabled.</source>
        <translation>Bu kullanıcı devre dışı.</translation>
    </message>
    <message>
        <source>Engine running</source>
        <translation>Motor çalışıyor</translation>
    </message>
    <message>
        <source>Engine stopped</source>
        <translation>Motor durdu</translation>
    </message>
    <message>
        <source>schema %1</source>
        <translation>şema %1</translation>
    </message>
    <message>
        <source>One payment, one effect.</source>
        <translation>Tek ödeme, tek tahsilat.</translation>
    </message>
    <message>
        <source>Workspace</source>
        <translation>Çalışma alanı</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Veritabanı</translation>
    </message>
    <message>
        <source>another database</source>
        <translation>başka bir veritabanı</translation>
    </message>
    <message>
        <source>Login</source>
        <translation>Kullanıcı adı</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Parola</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Bağlantı</translation>
    </message>
    <message>
        <source>host=… dbname=… or service=…</source>
        <translation>host=… dbname=… veya service=…</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>Oturum aç</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Geri</translation>
    </message>
    <message>
        <source>Connect to another database…</source>
        <translation>Başka bir veritabanına bağlan…</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Yeniden dene</translation>
    </message>
    <message>
        <source>Locked. %1 is signed in.</source>
        <translation>Ekran kilitli. Oturum: %1.</translation>
    </message>
    <message>
        <source>Unlock</source>
        <translation>Kilidi aç</translation>
    </message>
    <message>
        <source>Sign out</source>
        <translation>Oturumu kapat</translation>
    </message>
    <message>
        <source>%1 (test)</source>
        <translation>%1 (test)</translation>
    </message>
    <message>
        <source>Sign in as a demo operator</source>
        <translation>Demo operatörüyle oturum aç</translation>
    </message>
    <message>
        <source>Demo workspaces only. Each operator gets a separate window.</source>
        <translation>Yalnızca demo çalışma alanında. Her operatör için ayrı pencere açılır.</translation>
    </message>
    <message>
        <source>Local workspace</source>
        <translation>Yerel çalışma alanı</translation>
    </message>
    <message>
        <source>Your organisation&apos;s database</source>
        <translation>Kurum veritabanı</translation>
    </message>
    <message>
        <source>The database and the engine run on this computer while a window is open.</source>
        <translation>Veritabanı ve motor, pencere açık kaldığı sürece bu bilgisayarda çalışır.</translation>
    </message>
    <message>
        <source>PostgreSQL manages your login and role. The console does not save your password.</source>
        <translation>Kullanıcınız ve rolünüz PostgreSQL&apos;de tanımlıdır. Konsol parolanızı kaydetmez.</translation>
    </message>
    <message>
        <source>This computer&apos;s owner can bypass maker-checker approval. Use a database server to enforce it.</source>
        <translation>Bu bilgisayarın sahibi çift onayı atlayabilir. Çift onayı zorunlu kılmak için veritabanı sunucusu kullanın.</translation>
    </message>
    <message>
        <source>Unlock to continue where you left off.</source>
        <translation>Kaldığınız yerden devam etmek için kilidi açın.</translation>
    </message>
    <message>
        <source>Other…</source>
        <translation>Diğer…</translation>
    </message>
    <message>
        <source>A login is required.</source>
        <translation>Kullanıcı adı zorunludur.</translation>
    </message>
    <message>
        <source>Enter your login.</source>
        <translation>Kullanıcı adınızı girin.</translation>
    </message>
    <message>
        <source>%1 locked this window.</source>
        <translation>Bu pencereyi %1 kilitledi.</translation>
    </message>
    <message>
        <source>Enter your password.</source>
        <translation>Parolanızı girin.</translation>
    </message>
    <message>
        <source>Wait for the status below to show that it is running.</source>
        <translation>Aşağıdaki durum satırında çalıştığı görünene kadar bekleyin.</translation>
    </message>
    <message>
        <source>The database is not responding.</source>
        <translation>Veritabanı yanıt vermiyor.</translation>
    </message>
    <message>
        <source>Retrying automatically (attempt %1).</source>
        <translation>Otomatik olarak yeniden deneniyor (%1. deneme).</translation>
    </message>
    <message>
        <source>Retry now</source>
        <translation>Şimdi dene</translation>
    </message>
    <message>
        <source>The console and database versions are incompatible.</source>
        <translation>Konsol ve veritabanı sürümleri uyumsuz.</translation>
    </message>
    <message>
        <source>The database has version %1 and the console has %2. Upgrade the older one.</source>
        <translation>Veritabanı sürümü %1, konsol sürümü %2. Eski olanı güncelleyin.</translation>
    </message>
    <message>
        <source>Incorrect login or password.</source>
        <translation>Kullanıcı adı veya parola hatalı.</translation>
    </message>
    <message>
        <source>Enter your password again.</source>
        <translation>Parolanızı yeniden girin.</translation>
    </message>
    <message>
        <source>This login is not an operator.</source>
        <translation>Bu kullanıcı operatör olarak tanımlı değil.</translation>
    </message>
    <message>
        <source>Ask an admin to add it.</source>
        <translation>Tanımlama için yöneticinize başvurun.</translation>
    </message>
    <message>
        <source>Ask an admin to enable it.</source>
        <translation>Etkinleştirilmesi için yöneticinize başvurun.</translation>
    </message>
    <message>
        <source>This is not a Tekil database.</source>
        <translation>Bu bir Tekil veritabanı değil.</translation>
    </message>
    <message>
        <source>Check the database name, or set it up with tekild migrate.</source>
        <translation>Veritabanı adını kontrol edin veya tekild migrate ile kurun.</translation>
    </message>
    <message>
        <source>The connection string is not valid.</source>
        <translation>Bağlantı dizesi geçersiz.</translation>
    </message>
    <message>
        <source>The server refused the sign-in.</source>
        <translation>Sunucu oturum açma isteğini reddetti.</translation>
    </message>
    <message>
        <source>No local engine</source>
        <translation>Yerel motor yok</translation>
    </message>
    <message>
        <source>No local engine · %1</source>
        <translation>Yerel motor yok · %1</translation>
    </message>
    <message>
        <source>Another process is using the workspace</source>
        <translation>Çalışma alanını başka bir süreç kullanıyor</translation>
    </message>
    <message>
        <source>Creating the workspace</source>
        <translation>Çalışma alanı oluşturuluyor</translation>
    </message>
    <message>
        <source>Starting the workspace</source>
        <translation>Çalışma alanı başlatılıyor</translation>
    </message>
    <message>
        <source>Upgrading the database</source>
        <translation>Veritabanı güncelleniyor</translation>
    </message>
    <message>
        <source>Engine running in another process</source>
        <translation>Motor başka bir süreçte çalışıyor</translation>
    </message>
    <message>
        <source>Engine draining</source>
        <translation>Motor kapanıyor</translation>
    </message>
    <message>
        <source>Engine not running: %1</source>
        <translation>Motor çalışmıyor: %1</translation>
    </message>
    <message>
        <source>recovering from an unclean shutdown: %1 in flight, %2 Unknown</source>
        <translation>beklenmedik kapanma sonrası kurtarma: %1 işlemde, %2 belirsiz</translation>
    </message>
    <message>
        <source>local demo workspace</source>
        <translation>yerel demo çalışma alanı</translation>
    </message>
    <message>
        <source>local workspace</source>
        <translation>yerel çalışma alanı</translation>
    </message>
    <message>
        <source>Saved connections</source>
        <translation>Kayıtlı bağlantılar</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Kaldır</translation>
    </message>
    <message>
        <source>Test environment</source>
        <translation>Test ortamı</translation>
    </message>
    <message>
        <source>This workspace has no operators yet.</source>
        <translation>Bu çalışma alanında henüz operatör yok.</translation>
    </message>
    <message>
        <source>An admin adds operators and resets passwords on the Setup page.</source>
        <translation>Operatör ekleme ve parola sıfırlama için yöneticinize başvurun.</translation>
    </message>
    <message>
        <source>Set up this workspace…</source>
        <translation>Kuruluma başla…</translation>
    </message>
    <message>
        <source>Workspace settings…</source>
        <translation>Çalışma alanı ayarları…</translation>
    </message>
    <message>
        <source>Leave empty to use ~/.pgpass</source>
        <translation>~/.pgpass için boş bırakın</translation>
    </message>
    <message>
        <source>The standby&apos;s connection string is not valid.</source>
        <translation>Yedek sunucunun bağlantı bilgileri geçersiz.</translation>
    </message>
    <message>
        <source>Standby (optional)</source>
        <translation>Yedek sunucu (isteğe bağlı)</translation>
    </message>
</context>
<context>
    <name>tekil::ui::Standby</name>
    <message>
        <source>no response for 8 s</source>
        <translation>8 saniyedir yanıt yok</translation>
    </message>
</context>
<context>
    <name>tekil::ui::StandingBand</name>
    <message>
        <source>Sign in again</source>
        <translation>Yeniden oturum aç</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Ayrıntılar</translation>
    </message>
    <message>
        <source>Retry now</source>
        <translation>Şimdi dene</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>Yeniden başlat</translation>
    </message>
</context>
<context>
    <name>tekil::ui::StateDiagram</name>
    <message>
        <source>State diagram</source>
        <translation>Durum diyagramı</translation>
    </message>
    <message>
        <source>%1, still possible, %2</source>
        <translation>%1, olası durum, %2</translation>
    </message>
    <message>
        <source>%1, current state since %2</source>
        <translation>%1, güncel durum, başlangıç %2</translation>
    </message>
    <message>
        <source>%1, entered at %2</source>
        <translation>%1, geçiş %2</translation>
    </message>
</context>
<context>
    <name>tekil::ui::StatusLine</name>
    <message>
        <source>Cancel</source>
        <translation>İptal</translation>
    </message>
</context>
<context>
    <name>tekil::ui::TaskDialog</name>
    <message>
        <source>Cannot write the file: %1. Check the folder and its free space.</source>
        <translation>Dosya yazılamadı: %1. Klasörü ve boş alanı kontrol edin.</translation>
    </message>
    <message>
        <source>You do not have permission. Contact an administrator.</source>
        <translation>Yetkiniz yok. Bir yöneticiye başvurun.</translation>
    </message>
    <message>
        <source>The database connection failed: %1</source>
        <translation>Veritabanı bağlantısı başarısız oldu: %1</translation>
    </message>
    <message>
        <source>The database returned an error: %1</source>
        <translation>Veritabanı hata verdi: %1</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>İlerleme</translation>
    </message>
    <message>
        <source>Could not finish.</source>
        <translation>İşlem tamamlanamadı.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>İptal</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Preparing…</source>
        <translation>Hazırlanıyor…</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Kapat</translation>
    </message>
</context>
<context>
    <name>tekil::ui::TestPaymentStep</name>
    <message>
        <source>Password of %1</source>
        <translation>%1 parolası</translation>
    </message>
    <message>
        <source>The merchant&apos;s API key</source>
        <translation>İşyerinin API anahtarı</translation>
    </message>
</context>
<context>
    <name>tekil::ui::TopBar</name>
    <message>
        <source>Paused</source>
        <translation>Duraklatıldı</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>Canlı</translation>
    </message>
    <message>
        <source>Polling</source>
        <translation>Periyodik</translation>
    </message>
    <message>
        <source>Connecting</source>
        <translation>Bağlanıyor</translation>
    </message>
    <message>
        <source>Reconnecting</source>
        <translation>Yeniden bağlanıyor</translation>
    </message>
    <message>
        <source>Signed out</source>
        <translation>Oturum kapalı</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Duraklat</translation>
    </message>
    <message>
        <source>Version mismatch</source>
        <translation>Sürüm uyumsuz</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Sürdür</translation>
    </message>
    <message>
        <source>Back (Alt+Left)</source>
        <translation>Geri (Alt+Sol)</translation>
    </message>
    <message>
        <source>Forward (Alt+Right)</source>
        <translation>İleri (Alt+Sağ)</translation>
    </message>
</context>
<context>
    <name>tekil::ui::TryPayment</name>
    <message>
        <source>The checkout page is ready. Open it and pay as a customer would.</source>
        <translation>Ödeme sayfası hazır. Açın ve bir müşteri gibi ödeyin.</translation>
    </message>
    <message>
        <source>The amount is on hold. Capture or cancel it.</source>
        <translation>Tutar provizyonda. Provizyonu kapatın veya iptal edin.</translation>
    </message>
    <message>
        <source>The payment was canceled. Nothing was charged.</source>
        <translation>Ödeme iptal edildi. Tahsilat yapılmadı.</translation>
    </message>
    <message>
        <source>The checkout page expired.</source>
        <translation>Ödeme sayfasının süresi doldu.</translation>
    </message>
    <message>
        <source>The payment was declined.</source>
        <translation>Ödeme reddedildi.</translation>
    </message>
    <message>
        <source>The outcome is not known yet. Waiting for the provider…</source>
        <translation>Sonuç henüz bilinmiyor. Sağlayıcı bekleniyor…</translation>
    </message>
    <message>
        <source>Kind of test payment</source>
        <translation>Deneme ödemesinin türü</translation>
    </message>
    <message>
        <source>Charge at once</source>
        <translation>Hemen tahsil et</translation>
    </message>
    <message>
        <source>Authorize, then capture</source>
        <translation>Provizyon al, sonra kapat</translation>
    </message>
    <message>
        <source>Checkout page</source>
        <translation>Ödeme sayfası</translation>
    </message>
    <message>
        <source>Checkout page, then capture</source>
        <translation>Ödeme sayfası, sonra provizyon kapama</translation>
    </message>
    <message>
        <source>Open the page</source>
        <translation>Sayfayı aç</translation>
    </message>
    <message>
        <source>Copy link</source>
        <translation>Bağlantıyı kopyala</translation>
    </message>
    <message>
        <source>Capture all</source>
        <translation>Tamamını tahsil et</translation>
    </message>
    <message>
        <source>Capture 6 %1</source>
        <translation>6 %1 tahsil et</translation>
    </message>
    <message>
        <source>Cancel payment</source>
        <translation>Ödemeyi iptal et</translation>
    </message>
    <message>
        <source>A test payment. Repeating it never charges twice.</source>
        <translation>Deneme ödemesi. Tekrarlansa da mükerrer tahsilat olmaz.</translation>
    </message>
    <message>
        <source>Send the test payment</source>
        <translation>Deneme ödemesini gönder</translation>
    </message>
    <message>
        <source>Charge 10 %1 through the provider</source>
        <translation>Sağlayıcı üzerinden 10 %1 tahsil et</translation>
    </message>
    <message>
        <source>Send 10 %1 to the provider</source>
        <translation>Sağlayıcıya 10 %1 gönder</translation>
    </message>
    <message>
        <source>The engine did not respond. Sending again is safe.</source>
        <translation>Motor yanıt vermedi. Güvenle yeniden gönderebilirsiniz.</translation>
    </message>
    <message>
        <source>The request was refused with HTTP status %1.</source>
        <translation>İstek, HTTP %1 durum koduyla reddedildi.</translation>
    </message>
    <message>
        <source>Payment completed: %1 %2 captured.</source>
        <translation>Ödeme tamamlandı: %1 %2 tahsil edildi.</translation>
    </message>
    <message>
        <source>Payment completed.</source>
        <translation>Ödeme tamamlandı.</translation>
    </message>
    <message>
        <source>Send a payment to see its key&apos;s history here.</source>
        <translation>Anahtar geçmişini burada görmek için bir ödeme gönderin.</translation>
    </message>
    <message>
        <source>Open the record</source>
        <translation>Kaydı aç</translation>
    </message>
    <message>
        <source>Then repeat its key. This never charges again.</source>
        <translation>Ardından anahtarını yineleyin. Bu, yeniden tahsilat yapmaz.</translation>
    </message>
    <message>
        <source>Try to charge the customer twice</source>
        <translation>Müşteriden iki kez tahsilat yapmayı deneyin</translation>
    </message>
    <message>
        <source>Prepare a new payment</source>
        <translation>Yeni ödeme hazırla</translation>
    </message>
    <message>
        <source>Retry with the same key</source>
        <translation>Aynı anahtarla yeniden dene</translation>
    </message>
    <message>
        <source>Send %1 at once</source>
        <translation>Aynı anda %1 kez gönder</translation>
    </message>
    <message>
        <source>Change the amount</source>
        <translation>Tutarı değiştir</translation>
    </message>
    <message>
        <source>Lose the bank&apos;s response</source>
        <translation>Bankanın yanıtını kaybet</translation>
    </message>
    <message>
        <source>Race four payments for a balance that covers two</source>
        <translation>İkisine yeten bakiye için dört ödemeyi yarıştır</translation>
    </message>
    <message>
        <source>Waiting for the response…</source>
        <translation>Yanıt bekleniyor…</translation>
    </message>
    <message>
        <source>New key</source>
        <translation>Yeni anahtar</translation>
    </message>
    <message>
        <source>Same key</source>
        <translation>Aynı anahtar</translation>
    </message>
    <message>
        <source>Tekil replayed the stored response. The provider was not called again.</source>
        <translation>Tekil kayıtlı yanıtı yeniden döndürdü. Sağlayıcı tekrar çağrılmadı.</translation>
    </message>
    <message>
        <source>The first request is still in progress.</source>
        <translation>İlk istek hâlâ işleniyor.</translation>
    </message>
    <message>
        <source>The retry had no second effect.</source>
        <translation>Yeniden deneme ikinci bir etki yaratmadı.</translation>
    </message>
    <message>
        <source>One key, %1 times</source>
        <translation>Tek anahtar, %1 kez</translation>
    </message>
    <message>
        <source>Only one request can claim a key. The others get 409 while it is in progress, and its stored response afterwards.</source>
        <translation>Bir anahtarı yalnızca bir istek alabilir. Diğerleri, işlem sürerken 409, sonrasında kayıtlı yanıtı alır.</translation>
    </message>
    <message>
        <source>Same key, 11 %1</source>
        <translation>Aynı anahtar, 11 %1</translation>
    </message>
    <message>
        <source>The key belongs to the request for 10 %1. Nothing more was charged.</source>
        <translation>Anahtar, 10 %1 tutarındaki isteğe ait. Ek bir tahsilat yapılmadı.</translation>
    </message>
    <message>
        <source>The changed request was refused.</source>
        <translation>Değiştirilen istek reddedildi.</translation>
    </message>
    <message>
        <source>New key, lost response</source>
        <translation>Yeni anahtar, kayıp yanıt</translation>
    </message>
    <message>
        <source>The bank&apos;s response was lost. Tekil keeps such a payment Unknown, and asks the bank instead of charging again.</source>
        <translation>Bankanın yanıtı kayboldu. Tekil böyle bir ödemeyi Belirsiz tutar ve yeniden tahsil etmek yerine bankaya sorar.</translation>
    </message>
    <message>
        <source>Could not open an account for the race.</source>
        <translation>Yarış için hesap açılamadı.</translation>
    </message>
    <message>
        <source>Check that the demo&apos;s engine is running.</source>
        <translation>Demo motorunun çalıştığını kontrol edin.</translation>
    </message>
    <message>
        <source>Four keys, one account</source>
        <translation>Dört anahtar, tek hesap</translation>
    </message>
    <message>
        <source>Account %1 had 20 %2. Each payment reserves its money first, so the account cannot be overdrawn.</source>
        <translation>Hesap %1 bakiyesi 20 %2 idi. Her ödeme önce tutarını bloke eder; bu yüzden hesap eksiye düşemez.</translation>
    </message>
    <message>
        <source>Completed: %1. Declined: %2.</source>
        <translation>Tamamlanan: %1. Reddedilen: %2.</translation>
    </message>
    <message>
        <source>Status check</source>
        <translation>Durum kontrolü</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ViewsButton</name>
    <message>
        <source>Views</source>
        <translation>Görünümler</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Kaldır</translation>
    </message>
    <message>
        <source>Saved views</source>
        <translation>Kayıtlı görünümler</translation>
    </message>
    <message>
        <source>Saved views, %1</source>
        <translation>Kayıtlı görünümler, %1</translation>
    </message>
    <message>
        <source>Name this view, then press Enter</source>
        <translation>Görünüm adını yazıp Enter&apos;a basın</translation>
    </message>
    <message>
        <source>Save view</source>
        <translation>Görünümü kaydet</translation>
    </message>
</context>
<context>
    <name>tekil::ui::WorkspaceDialog</name>
    <message>
        <source>Workspace settings</source>
        <translation>Çalışma alanı ayarları</translation>
    </message>
    <message>
        <source>A running demo uses new ports from its next start.</source>
        <translation>Yeni portlar demo yeniden başlatılınca geçerli olur.</translation>
    </message>
    <message>
        <source>A new port restarts the engine. A new label appears at the next sign-in.</source>
        <translation>Port değişirse motor yeniden başlar. Yeni etiket bir sonraki oturumda görünür.</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Kaydet</translation>
    </message>
</context>
<context>
    <name>tekil::ui::WorkspaceForm</name>
    <message>
        <source>Enter a port from 0 to 65535.</source>
        <translation>0 ile 65535 arasında bir port girin.</translation>
    </message>
    <message>
        <source>The two ports must differ.</source>
        <translation>İki port birbirinden farklı olmalıdır.</translation>
    </message>
    <message>
        <source>Could not save the settings.</source>
        <translation>Ayarlar kaydedilemedi.</translation>
    </message>
    <message>
        <source>The engine could not start. If a port is in use, enter another one.</source>
        <translation>Motor başlatılamadı. Port kullanımdaysa başka bir port girin.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::actions::ApprovalsPage</name>
    <message>
        <source>Approvals</source>
        <translation>Onaylar</translation>
    </message>
    <message>
        <source>Decided</source>
        <translation>Geçmiş</translation>
    </message>
    <message>
        <source>Expired</source>
        <translation>Süresi dolan</translation>
    </message>
    <message>
        <source>request</source>
        <translation>talep</translation>
    </message>
    <message>
        <source>No request selected.</source>
        <translation>Talep seçilmedi.</translation>
    </message>
    <message>
        <source>Create a request from a payment&apos;s details.</source>
        <translation>Talepler ödeme ayrıntısından oluşturulur.</translation>
    </message>
    <message>
        <source>No requests need your approval.</source>
        <translation>Onayınızı bekleyen talep yok.</translation>
    </message>
    <message>
        <source>No pending requests.</source>
        <translation>Onay bekleyen talep yok.</translation>
    </message>
    <message>
        <source>Finance approves requests.</source>
        <translation>Talepleri finans onaylar.</translation>
    </message>
    <message>
        <source>You have no open requests.</source>
        <translation>Açık talebiniz yok.</translation>
    </message>
    <message>
        <source>Request a refund from a payment&apos;s details.</source>
        <translation>İadeyi ödeme ayrıntısından talep edebilirsiniz.</translation>
    </message>
    <message>
        <source>No decided requests yet.</source>
        <translation>Henüz karara bağlanan talep yok.</translation>
    </message>
    <message>
        <source>No expired requests.</source>
        <translation>Süresi dolan talep yok.</translation>
    </message>
    <message numerus="yes">
        <source>Latest %n, newest first.</source>
        <translation>
            <numerusform>Son %n talep, yeniden eskiye.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n to approve</source>
        <translation>
            <numerusform>%n talep onayınızda</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n pending</source>
        <translation>
            <numerusform>%n talep onay bekliyor</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n of yours open</source>
        <translation>
            <numerusform>%n talebiniz açık</numerusform>
        </translation>
    </message>
    <message>
        <source>To approve</source>
        <translation>Bekleyen</translation>
    </message>
    <message>
        <source>Pending</source>
        <translation>Bekleyen</translation>
    </message>
    <message>
        <source>Mine</source>
        <translation>Benim</translation>
    </message>
    <message>
        <source>Request filter</source>
        <translation>Talep filtresi</translation>
    </message>
    <message>
        <source>No items match.</source>
        <translation>Eşleşen iş yok.</translation>
    </message>
    <message>
        <source>Clear filter</source>
        <translation>Filtreyi temizle</translation>
    </message>
    <message>
        <source>The action “%1” did not succeed.</source>
        <translation>“%1” işlemi başarılı olmadı.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::actions::BulkView</name>
    <message>
        <source>Total in %1</source>
        <comment>a currency</comment>
        <translation>%1 toplamı</translation>
    </message>
    <message>
        <source>Resolved: %1 of %2. Skipped: %3.</source>
        <translation>Sonuçlanan: %1 / %2. Atlanan: %3.</translation>
    </message>
    <message>
        <source>No contrary evidence.</source>
        <translation>Aksi yönde kanıt yok.</translation>
    </message>
    <message>
        <source>Left out: %1.</source>
        <translation>Kapsam dışı: %1.</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>İlerleme</translation>
    </message>
    <message>
        <source>Payments of this request</source>
        <translation>Bu talebin ödemeleri</translation>
    </message>
    <message>
        <source>Loading the payments.</source>
        <translation>Ödemeler yükleniyor.</translation>
    </message>
    <message>
        <source>Included despite contrary evidence, and listed first: %1.</source>
        <translation>Aksi kanıta rağmen dahil edilen ve başta listelenen: %1.</translation>
    </message>
    <message>
        <source>With contrary evidence: %1.</source>
        <translation>Aksi kanıtı olan: %1.</translation>
    </message>
    <message>
        <source>Leave out</source>
        <translation>Hariç tut</translation>
    </message>
    <message>
        <source>Include anyway</source>
        <translation>Yine de dahil et</translation>
    </message>
    <message>
        <source>Include</source>
        <translation>Dahil et</translation>
    </message>
    <message>
        <source>Changed since the request, and no longer included: %1.</source>
        <translation>Talepten sonra değişen ve artık kapsamda olmayan: %1.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::actions::CloseBalances</name>
    <message>
        <source>Total in %1</source>
        <comment>a currency</comment>
        <translation>%1 toplamı</translation>
    </message>
    <message>
        <source>Debit %1, credit %2</source>
        <translation>Borç %1, alacak %2</translation>
    </message>
    <message>
        <source>Trial balance</source>
        <translation>Mizan</translation>
    </message>
</context>
<context>
    <name>tekil::ui::actions::EffectSummary</name>
    <message>
        <source>If finance approves</source>
        <translation>Finans onaylarsa</translation>
    </message>
</context>
<context>
    <name>tekil::ui::actions::ReasonDialog</name>
    <message>
        <source>Reject request</source>
        <translation>Talebi reddet</translation>
    </message>
    <message>
        <source>Send back request</source>
        <translation>Talebi geri gönder</translation>
    </message>
    <message>
        <source>Reason for rejection</source>
        <translation>Ret gerekçesi</translation>
    </message>
    <message>
        <source>Required changes</source>
        <translation>İstenen düzeltmeler</translation>
    </message>
    <message>
        <source>Send back to %1</source>
        <translation>Geri gönder: %1</translation>
    </message>
    <message>
        <source>Enter a comment.</source>
        <translation>Açıklama girin.</translation>
    </message>
    <message>
        <source>Requested by %2: %1. It fails, and its amount is released.</source>
        <translation>%2 talep etti: %1. İşlem başarısız olur ve blokesi çözülür.</translation>
    </message>
    <message>
        <source>Requested by %2: %1. No money is moved.</source>
        <translation>%2 talep etti: %1. Para hareketi olmaz.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::actions::RequestDetail</name>
    <message>
        <source>Open</source>
        <translation>Aç</translation>
    </message>
    <message>
        <source>Open %1</source>
        <translation>%1 dosyasını aç</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Gerekçe</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>Kanıt</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Geçmiş</translation>
    </message>
    <message>
        <source>engine</source>
        <translation>motor</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>Değişiklik yapılmadı.</translation>
    </message>
    <message>
        <source>Send back…</source>
        <translation>Geri gönder…</translation>
    </message>
    <message>
        <source>Reject…</source>
        <translation>Reddet…</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>Talep</translation>
    </message>
    <message>
        <source>Same payment</source>
        <translation>Aynı ödeme</translation>
    </message>
    <message>
        <source>Entries to be posted</source>
        <translation>Oluşacak muhasebe kayıtları</translation>
    </message>
    <message>
        <source>Posted entries</source>
        <translation>Oluşan muhasebe kayıtları</translation>
    </message>
    <message>
        <source>Requested entries, not posted</source>
        <translation>Talep edilen kayıtlar (muhasebeleşmedi)</translation>
    </message>
    <message>
        <source>Could not load the request.</source>
        <translation>Talep yüklenemedi.</translation>
    </message>
    <message>
        <source>Request not found.</source>
        <translation>Talep bulunamadı.</translation>
    </message>
    <message>
        <source>Needs your approval</source>
        <translation>Onayınızı bekliyor</translation>
    </message>
    <message>
        <source>The record has changed since this request was made.</source>
        <translation>İlgili kayıt talepten sonra değişti.</translation>
    </message>
    <message>
        <source>Approving it would have a different effect. Reject it or send it back.</source>
        <translation>Onay artık farklı bir sonuç doğurur. Talebi reddedin veya geri gönderin.</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Değişiklikler</translation>
    </message>
    <message>
        <source>Applied changes</source>
        <translation>Uygulanan değişiklikler</translation>
    </message>
    <message>
        <source>Requested changes, not applied</source>
        <translation>Talep edilen değişiklikler (uygulanmadı)</translation>
    </message>
    <message>
        <source>Entries are posted as each payment is resolved</source>
        <translation>Kayıtlar her ödeme sonuçlandıkça oluşur</translation>
    </message>
    <message>
        <source>No entries are posted</source>
        <translation>Muhasebe kaydı oluşmaz</translation>
    </message>
    <message>
        <source>Open file</source>
        <translation>Dosyayı aç</translation>
    </message>
    <message>
        <source>Open case</source>
        <translation>Vakayı aç</translation>
    </message>
    <message>
        <source>Open payment</source>
        <translation>Ödemeyi aç</translation>
    </message>
    <message>
        <source>None attached.</source>
        <translation>Ek yok.</translation>
    </message>
    <message>
        <source>No other requests.</source>
        <translation>Başka talep yok.</translation>
    </message>
    <message>
        <source>Not connected. This request may be out of date, and approval is unavailable.</source>
        <translation>Bağlantı yok. Talep güncel olmayabilir; şu anda onay verilemez.</translation>
    </message>
    <message>
        <source>The selected request is still loading.</source>
        <translation>Seçilen talep yükleniyor.</translation>
    </message>
    <message>
        <source>You cannot approve your own request.</source>
        <translation>Kendi talebinizi onaylayamazsınız.</translation>
    </message>
    <message>
        <source>You approved this request. It needs another approver.</source>
        <translation>Talebi onayladınız. Bir onay daha gerekiyor.</translation>
    </message>
    <message>
        <source>The amount exceeds your approval limit.</source>
        <translation>Tutar onay limitinizi aşıyor.</translation>
    </message>
    <message>
        <source>You are approving as %1. A refund cannot be undone.</source>
        <translation>%1 olarak onay veriyorsunuz. İade geri alınamaz.</translation>
    </message>
    <message>
        <source>You are approving as %1. This cannot be undone.</source>
        <translation>%1 olarak onay veriyorsunuz. Bu işlem geri alınamaz.</translation>
    </message>
    <message>
        <source>checksum %1</source>
        <comment>a hash</comment>
        <translation>özet değeri %1</translation>
    </message>
    <message>
        <source>Withdraw request</source>
        <translation>Talebi geri çek</translation>
    </message>
    <message>
        <source>Unchanged since requested</source>
        <translation>Talepten sonra değişmedi</translation>
    </message>
    <message>
        <source>Open day</source>
        <translation>Günü aç</translation>
    </message>
    <message>
        <source>The merchant is disabled, or may no longer withdraw. Reject the request.</source>
        <translation>İşyeri devre dışı veya artık para çekemiyor. Talebi reddedin.</translation>
    </message>
    <message>
        <source>Recent withdrawals of %1</source>
        <comment>a merchant</comment>
        <translation>Son para çekmeler: %1</translation>
    </message>
    <message>
        <source>Open withdrawal</source>
        <translation>Para çekmeyi aç</translation>
    </message>
    <message>
        <source>Same withdrawal</source>
        <translation>Aynı para çekme</translation>
    </message>
    <message>
        <source>Edit and resubmit…</source>
        <translation>Düzenle ve yeniden gönder…</translation>
    </message>
    <message>
        <source>To sign in as finance1, open the menu at the top right.</source>
        <translation>finance1 olarak oturum açmak için sağ üstteki menüyü açın.</translation>
    </message>
    <message>
        <source>Approve</source>
        <translation>Onayla</translation>
    </message>
</context>
<context>
    <name>tekil::ui::actions::RequestDialog</name>
    <message>
        <source>Reason</source>
        <translation>Gerekçe</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>Kanıt</translation>
    </message>
    <message>
        <source>Attach file…</source>
        <translation>Dosya ekle…</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Yok</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>Gönderiliyor…</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Kapat</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Vazgeç</translation>
    </message>
    <message>
        <source>attach %1</source>
        <translation>dosya ekleme (%1)</translation>
    </message>
    <message>
        <source>Attach evidence</source>
        <translation>Kanıt ekle</translation>
    </message>
    <message>
        <source>Evidence (*.pdf *.png *.csv)</source>
        <translation>Kanıt (*.pdf *.png *.csv)</translation>
    </message>
    <message>
        <source>Attach the file.</source>
        <translation>Dosyayı ekleyin.</translation>
    </message>
    <message>
        <source>invoice %1</source>
        <translation>fatura %1</translation>
    </message>
    <message>
        <source>Invoice %1 from %2, %3. Refundable: %4.</source>
        <translation>%2 işyerinin %1 faturası, %3. İade edilebilir tutar: %4.</translation>
    </message>
    <message>
        <source>Invoice %1 from %2, %3 through %4.</source>
        <translation>%2 işyerinin %1 faturası, %4 üzerinden %3.</translation>
    </message>
    <message>
        <source>Refund amount</source>
        <translation>İade tutarı</translation>
    </message>
    <message>
        <source>Charged amount</source>
        <translation>Tahsil edilen tutar</translation>
    </message>
    <message>
        <source>Comment for the approver</source>
        <translation>Onaycı için açıklama</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>Önizleme</translation>
    </message>
    <message>
        <source>Select a reason</source>
        <translation>Gerekçe seçin</translation>
    </message>
    <message>
        <source>Select the evidence type</source>
        <translation>Kanıt türünü seçin</translation>
    </message>
    <message>
        <source>Enter an amount such as %1.</source>
        <translation>Tutarı %1 biçiminde girin.</translation>
    </message>
    <message>
        <source>At most %1 can be refunded.</source>
        <translation>En çok %1 iade edilebilir.</translation>
    </message>
    <message>
        <source>“%1” is not a valid amount. Use the format %2.</source>
        <translation>“%1” geçerli bir tutar değil. %2 biçiminde girin.</translation>
    </message>
    <message>
        <source>“%1” has the wrong separators. Use the format %2.</source>
        <translation>“%1” içindeki ayraçlar hatalı. %2 biçiminde girin.</translation>
    </message>
    <message>
        <source>“%1” has the wrong separators. Did you mean %2?</source>
        <translation>“%1” içindeki ayraçlar hatalı. %2 mi demek istediniz?</translation>
    </message>
    <message numerus="yes">
        <source>%1 has %n decimal places.</source>
        <translation>
            <numerusform>%1 tutarları %n ondalık basamaklıdır.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 has %n decimal places. Did you mean %2?</source>
        <translation>
            <numerusform>%1 tutarları %n ondalık basamaklıdır. %2 mi demek istediniz?</numerusform>
        </translation>
    </message>
    <message>
        <source>Enter an amount above zero.</source>
        <translation>Sıfırdan büyük bir tutar girin.</translation>
    </message>
    <message>
        <source>The amount is too large.</source>
        <translation>Tutar çok büyük.</translation>
    </message>
    <message>
        <source>Could not load the preview.</source>
        <translation>Önizleme yüklenemedi.</translation>
    </message>
    <message>
        <source>Complete the form to see the preview.</source>
        <translation>Önizleme için formu doldurun.</translation>
    </message>
    <message>
        <source>Resend</source>
        <translation>Yeniden gönder</translation>
    </message>
    <message>
        <source>uploading…</source>
        <translation>yükleniyor…</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1 ekini kaldır</translation>
    </message>
    <message>
        <source>Select a reason.</source>
        <translation>Gerekçe seçin.</translation>
    </message>
    <message>
        <source>Enter a comment for the approver.</source>
        <translation>Onaycı için açıklama girin.</translation>
    </message>
    <message>
        <source>Select the evidence type.</source>
        <translation>Kanıt türünü seçin.</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Amount to capture</source>
        <translation>Tahsil edilecek tutar</translation>
    </message>
    <message>
        <source>At most %1 can be captured.</source>
        <translation>En fazla %1 tahsil edilebilir.</translation>
    </message>
    <message>
        <source>None of these payments can be resolved.</source>
        <translation>Bu ödemelerin hiçbiri sonuçlandırılamıyor.</translation>
    </message>
    <message>
        <source>The list shows why.</source>
        <translation>Nedenleri listede görebilirsiniz.</translation>
    </message>
    <message>
        <source>What the evidence says, and its source</source>
        <translation>Kanıtın içeriği ve kaynağı</translation>
    </message>
    <message>
        <source>The refundable amount has gone down since this form was opened.</source>
        <translation>Bu form açıldığından beri iade edilebilir tutar azaldı.</translation>
    </message>
    <message>
        <source>Someone may have made this refund already. Close the form and check the payment.</source>
        <translation>Bu iade başkası tarafından yapılmış olabilir. Formu kapatın ve ödemeyi kontrol edin.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::actions::RequestSource</name>
    <message>
        <source>Request</source>
        <translation>Talep</translation>
    </message>
    <message>
        <source>Invoice or requester</source>
        <translation>Fatura veya talep eden</translation>
    </message>
</context>
<context>
    <name>tekil::ui::audit::AuditDetail</name>
    <message>
        <source>This audit entry does not exist.</source>
        <translation>Bu denetim kaydı bulunamadı.</translation>
    </message>
    <message>
        <source>Sealed</source>
        <translation>Mühürlendi</translation>
    </message>
    <message>
        <source>Not sealed yet</source>
        <translation>Henüz mühürlenmedi</translation>
    </message>
    <message>
        <source>entry %1</source>
        <translation>kayıt %1</translation>
    </message>
    <message>
        <source>Person</source>
        <translation>Kişi</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Kaynak</translation>
    </message>
    <message>
        <source>Operator</source>
        <translation>Operatör</translation>
    </message>
    <message>
        <source>Engine</source>
        <translation>Motor</translation>
    </message>
    <message>
        <source>Command line</source>
        <translation>Komut satırı</translation>
    </message>
    <message>
        <source>Object</source>
        <translation>Nesne</translation>
    </message>
    <message>
        <source>Action ID</source>
        <translation>İşlem kimliği</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Değişiklikler</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>Önce</translation>
    </message>
    <message>
        <source>After</source>
        <translation>Sonra</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Ayrıntılar</translation>
    </message>
    <message>
        <source>Copy the details to see the rest.</source>
        <translation>Devamını görmek için ayrıntıları kopyalayın.</translation>
    </message>
    <message>
        <source>Same person</source>
        <translation>Aynı kişi</translation>
    </message>
    <message>
        <source>Same object</source>
        <translation>Aynı nesne</translation>
    </message>
    <message>
        <source>Copy details</source>
        <translation>Ayrıntıları kopyala</translation>
    </message>
    <message>
        <source>No audit entry selected.</source>
        <translation>Denetim kaydı seçilmedi.</translation>
    </message>
    <message>
        <source>Select one in the list.</source>
        <translation>Listeden bir kayıt seçin.</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Gerekçe</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>Neden</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>İşlem</translation>
    </message>
    <message>
        <source>Open request</source>
        <translation>Talebi aç</translation>
    </message>
    <message>
        <source>Hide raw fields</source>
        <translation>Ham alanları gizle</translation>
    </message>
    <message>
        <source>Show raw fields</source>
        <translation>Ham alanları göster</translation>
    </message>
</context>
<context>
    <name>tekil::ui::audit::AuditPage</name>
    <message>
        <source>The audit log is empty.</source>
        <translation>Denetim kaydı yok.</translation>
    </message>
    <message>
        <source>No audit entries match this filter.</source>
        <translation>Bu filtreye uyan denetim kaydı yok.</translation>
    </message>
    <message>
        <source>Clear filter</source>
        <translation>Filtreyi temizle</translation>
    </message>
    <message>
        <source>Verify ledger</source>
        <translation>Defteri doğrula</translation>
    </message>
    <message>
        <source>Check audit chain…</source>
        <translation>Denetim zincirini kontrol et…</translation>
    </message>
    <message>
        <source>Signed export…</source>
        <translation>İmzalı dışa aktar…</translation>
    </message>
    <message>
        <source>Audit</source>
        <translation>Denetim</translation>
    </message>
</context>
<context>
    <name>tekil::ui::audit::ChainCheckDialog</name>
    <message>
        <source>Check the audit chain</source>
        <translation>Denetim zincirini kontrol et</translation>
    </message>
    <message>
        <source>Detects audit entries that were changed or removed after sealing.</source>
        <translation>Mühürlendikten sonra değiştirilen veya silinen denetim kayıtlarını bulur.</translation>
    </message>
    <message>
        <source>Public key file (optional)</source>
        <translation>Açık anahtar dosyası (isteğe bağlı)</translation>
    </message>
    <message>
        <source>Browse…</source>
        <translation>Gözat…</translation>
    </message>
    <message>
        <source>Check</source>
        <translation>Kontrol et</translation>
    </message>
    <message>
        <source>Public key file</source>
        <translation>Açık anahtar dosyası</translation>
    </message>
    <message>
        <source>The file does not exist or cannot be read.</source>
        <translation>Dosya bulunamadı veya okunamıyor.</translation>
    </message>
    <message>
        <source>The file has no Ed25519 public key. Use the output of tekild audit key.</source>
        <translation>Dosyada Ed25519 açık anahtarı yok. tekild audit key çıktısını kullanın.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::charts::MetricChart</name>
    <message>
        <source>Show payments of %1</source>
        <translation>Ödemeleri göster: %1</translation>
    </message>
    <message>
        <source>Show payments of the whole range</source>
        <translation>Tüm aralığın ödemelerini göster</translation>
    </message>
    <message>
        <source>Show all series</source>
        <translation>Tüm serileri göster</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation>Uzaklaştır</translation>
    </message>
</context>
<context>
    <name>tekil::ui::charts::RangeBox</name>
    <message>
        <source>Last 5 minutes</source>
        <translation>Son 5 dakika</translation>
    </message>
    <message>
        <source>Last 15 minutes</source>
        <translation>Son 15 dakika</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>Son 1 saat</translation>
    </message>
    <message>
        <source>Last 6 hours</source>
        <translation>Son 6 saat</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>Son 24 saat</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>Son 7 gün</translation>
    </message>
    <message>
        <source>Last 30 days</source>
        <translation>Son 30 gün</translation>
    </message>
    <message>
        <source>Last 90 days</source>
        <translation>Son 90 gün</translation>
    </message>
    <message>
        <source>Last year</source>
        <translation>Son 1 yıl</translation>
    </message>
    <message>
        <source>Time range</source>
        <translation>Zaman aralığı</translation>
    </message>
    <message>
        <source>Custom range…</source>
        <translation>Özel aralık…</translation>
    </message>
</context>
<context>
    <name>tekil::ui::charts::RangeDialog</name>
    <message>
        <source>Custom range</source>
        <translation>Özel aralık</translation>
    </message>
    <message>
        <source>Times are in the zone %1.</source>
        <translation>Saatler %1 dilimindedir.</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Başlangıç</translation>
    </message>
    <message>
        <source>Start time</source>
        <translation>Başlangıç saati</translation>
    </message>
    <message>
        <source>End</source>
        <translation>Bitiş</translation>
    </message>
    <message>
        <source>End time</source>
        <translation>Bitiş saati</translation>
    </message>
    <message>
        <source>Show range</source>
        <translation>Aralığı göster</translation>
    </message>
    <message>
        <source>Enter a day, and a time such as 14:30.</source>
        <translation>Bir gün ve 14:30 gibi bir saat girin.</translation>
    </message>
    <message>
        <source>The start must be in the past.</source>
        <translation>Başlangıç geçmişte olmalı.</translation>
    </message>
    <message>
        <source>The end must be after the start.</source>
        <translation>Bitiş, başlangıçtan sonra olmalı.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::customers::CustomerSummary</name>
    <message>
        <source>Wallet %1: closed</source>
        <translation>Cüzdan %1: kapalı</translation>
    </message>
    <message>
        <source>Wallet %1: %2 available</source>
        <translation>Cüzdan %1: kullanılabilir %2</translation>
    </message>
    <message>
        <source>%1 reserved</source>
        <translation>bloke %1</translation>
    </message>
    <message>
        <source>owes %1</source>
        <translation>borç %1</translation>
    </message>
    <message>
        <source>no debt</source>
        <translation>borç yok</translation>
    </message>
    <message>
        <source>Was the customer charged twice?</source>
        <translation>Müşteriden iki kez tahsilat yapıldı mı?</translation>
    </message>
    <message>
        <source>Find a customer to see the answer here.</source>
        <translation>Yanıtı burada görmek için bir müşteri arayın.</translation>
    </message>
    <message>
        <source>Loading the customer…</source>
        <translation>Müşteri yükleniyor…</translation>
    </message>
    <message>
        <source>This record names no customer.</source>
        <translation>Bu kayıtta müşteri yok.</translation>
    </message>
    <message>
        <source>The merchant sent no customer ID, or the customer&apos;s data was erased.</source>
        <translation>İşyeri müşteri kimliği göndermemiş veya müşterinin verileri silinmiş.</translation>
    </message>
    <message>
        <source>Customer %1</source>
        <translation>Müşteri %1</translation>
    </message>
    <message>
        <source>Merchant: %1</source>
        <translation>İşyeri: %1</translation>
    </message>
    <message>
        <source>Checked: this customer&apos;s payments at this merchant.</source>
        <translation>İncelenen: bu müşterinin bu işyerindeki ödemeleri.</translation>
    </message>
    <message>
        <source>Checked: the payments since %1, and older ones that are Unknown or have an open case.</source>
        <translation>İncelenen: %1 sonrasındaki ödemeler ile Belirsiz olan veya açık vakası bulunan daha eski ödemeler.</translation>
    </message>
    <message>
        <source>This customer has no wallet.</source>
        <translation>Bu müşterinin cüzdanı yok.</translation>
    </message>
    <message>
        <source>Pays from account %1: %2 available</source>
        <translation>Ödeme yaptığı hesap %1: %2 kullanılabilir</translation>
    </message>
    <message>
        <source>Accounts</source>
        <translation>Hesaplar</translation>
    </message>
</context>
<context>
    <name>tekil::ui::customers::CustomersPage</name>
    <message>
        <source>Customer %1</source>
        <translation>Müşteri %1</translation>
    </message>
    <message>
        <source>customer</source>
        <translation>müşteri</translation>
    </message>
    <message>
        <source>No customer is open.</source>
        <translation>Açık bir müşteri yok.</translation>
    </message>
    <message>
        <source>Open record</source>
        <translation>Kaydı aç</translation>
    </message>
    <message>
        <source>Customers</source>
        <translation>Müşteriler</translation>
    </message>
    <message>
        <source>%1 · key history, balances and double charges</source>
        <translation>%1 · anahtar geçmişi, bakiyeler ve çift tahsilatlar</translation>
    </message>
    <message>
        <source>Paste any identifier above: a key, invoice, customer ID, provider reference or refund.</source>
        <translation>Yukarıya bir kimlik yapıştırın: anahtar, fatura, müşteri kimliği, sağlayıcı referansı veya iade.</translation>
    </message>
    <message>
        <source>Rows: %1</source>
        <translation>Satır sayısı: %1</translation>
    </message>
    <message>
        <source>Rows: %1 or more</source>
        <translation>Satır: %1 veya daha çok</translation>
    </message>
</context>
<context>
    <name>tekil::ui::days::BankView</name>
    <message>
        <source>Line</source>
        <translation>Satır</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>Referans</translation>
    </message>
    <message>
        <source>Statement</source>
        <translation>Ekstre</translation>
    </message>
    <message>
        <source>Posted</source>
        <translation>Kaydedilen</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Fark</translation>
    </message>
    <message>
        <source>Total in %1</source>
        <comment>a currency</comment>
        <translation>%1 toplamı</translation>
    </message>
    <message>
        <source>Matched and posted</source>
        <translation>Eşleşti ve kaydedildi</translation>
    </message>
    <message>
        <source>Suggested for a payout</source>
        <translation>Bir hakediş için önerildi</translation>
    </message>
    <message>
        <source>Unmatched debit</source>
        <translation>Eşleşmeyen hesap çıkışı</translation>
    </message>
    <message>
        <source>Unmatched deposit</source>
        <translation>Eşleşmeyen hesap girişi</translation>
    </message>
    <message>
        <source>Top-up of a provider</source>
        <translation>Sağlayıcıya bakiye yükleme</translation>
    </message>
    <message>
        <source>Voided file</source>
        <translation>İptal edilen dosya</translation>
    </message>
    <message>
        <source>Journal entry</source>
        <translation>Yevmiye fişi</translation>
    </message>
    <message>
        <source>Posted for %1</source>
        <comment>a date</comment>
        <translation>%1 için kaydedildi</translation>
    </message>
    <message>
        <source>Matched, not posted on this day</source>
        <translation>Eşleşti, bu güne kaydedilmedi</translation>
    </message>
    <message>
        <source>Bank reconciliation</source>
        <translation>Banka mutabakatı</translation>
    </message>
    <message>
        <source>This day has no statement lines and no bank postings.</source>
        <translation>Bu günün ekstre satırı ve banka kaydı yok.</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>Yükleniyor…</translation>
    </message>
    <message>
        <source>The lines explain the difference between the statements and the ledger. Deposits are positive.</source>
        <translation>Satırlar, ekstreler ile defter arasındaki farkı açıklar. Hesap girişleri artıdır.</translation>
    </message>
    <message>
        <source>The first 500 lines of each currency are shown.</source>
        <translation>Her para biriminin ilk 500 satırı gösteriliyor.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::days::DayDetail</name>
    <message>
        <source>This day is not in the list.</source>
        <translation>Bu gün listede yok.</translation>
    </message>
    <message>
        <source>Select a day in the list.</source>
        <translation>Listeden bir gün seçin.</translation>
    </message>
    <message>
        <source>Carried items</source>
        <translation>Devredilen kalemler</translation>
    </message>
    <message>
        <source>Checklist</source>
        <translation>Kontrol listesi</translation>
    </message>
    <message>
        <source>Closed at %1. Requested by %2, approved by %3. Digest %4.</source>
        <translation>Kapanış: %1. Talep eden: %2, onaylayan: %3. Özet değeri: %4.</translation>
    </message>
    <message>
        <source>This day can be closed after it ends.</source>
        <translation>Bu gün, bittikten sonra kapatılabilir.</translation>
    </message>
    <message>
        <source>%1 has requested its close.</source>
        <translation>%1 kapanışı talep etti.</translation>
    </message>
    <message>
        <source>This day is ready to close.</source>
        <translation>Bu gün kapanışa hazır.</translation>
    </message>
    <message>
        <source>Items to resolve or carry: %1.</source>
        <translation>Çözülecek veya devredilecek kalem: %1.</translation>
    </message>
    <message>
        <source>The first close takes all earlier entries as opening balances.</source>
        <translation>İlk kapanış, önceki tüm kayıtları açılış bakiyesi olarak alır.</translation>
    </message>
    <message>
        <source>The checklist and the close include the open days since %1.</source>
        <translation>Kontrol listesi ve kapanış, %1 tarihinden beri açık olan günleri kapsar.</translation>
    </message>
    <message>
        <source>Carried by %1 at %2. %3</source>
        <translation>Devreden: %1, %2. %3</translation>
    </message>
    <message>
        <source>Note at the last close: %1</source>
        <translation>Son kapanıştaki not: %1</translation>
    </message>
    <message>
        <source>The first %1 items are shown.</source>
        <translation>İlk %1 kalem gösteriliyor.</translation>
    </message>
    <message>
        <source>Carry to the next day</source>
        <translation>Ertesi güne devret</translation>
    </message>
    <message>
        <source>Items of %1: %2. Say why they stay open; the approver reads this note.</source>
        <translation>%1 gününün kalemleri: %2. Neden açık kaldıklarını yazın; onaycı bu notu okur.</translation>
    </message>
    <message>
        <source>Carry</source>
        <translation>Devret</translation>
    </message>
    <message>
        <source>carry items of %1</source>
        <translation>%1 gününün kalemlerini devretme</translation>
    </message>
    <message>
        <source>Open item</source>
        <translation>Kalemi aç</translation>
    </message>
    <message>
        <source>Carry…</source>
        <translation>Devret…</translation>
    </message>
    <message>
        <source>Carry all…</source>
        <translation>Tümünü devret…</translation>
    </message>
    <message>
        <source>Request close…</source>
        <translation>Kapanış talep et…</translation>
    </message>
    <message>
        <source>Open request</source>
        <translation>Talebi aç</translation>
    </message>
    <message>
        <source>Export trial balance</source>
        <translation>Mizanı dışa aktar</translation>
    </message>
    <message>
        <source>Export journal</source>
        <translation>Yevmiyeyi dışa aktar</translation>
    </message>
    <message>
        <source>Export detailed journal</source>
        <translation>Ayrıntılı yevmiyeyi dışa aktar</translation>
    </message>
    <message>
        <source>Day tabs</source>
        <translation>Gün sekmeleri</translation>
    </message>
    <message>
        <source>Trial balance</source>
        <translation>Mizan</translation>
    </message>
    <message>
        <source>No open items.</source>
        <translation>Açık kalem yok.</translation>
    </message>
    <message>
        <source>No day selected.</source>
        <translation>Gün seçilmedi.</translation>
    </message>
    <message>
        <source>The figures are as of when you opened this day.</source>
        <translation>Rakamlar bu günü açtığınız ana aittir.</translation>
    </message>
    <message>
        <source>Export days…</source>
        <translation>Günleri aktar…</translation>
    </message>
    <message>
        <source>The items were carried to the next day.</source>
        <translation>Kalemler sonraki güne devredildi.</translation>
    </message>
    <message>
        <source>Bank</source>
        <translation>Banka</translation>
    </message>
</context>
<context>
    <name>tekil::ui::days::DaysPage</name>
    <message>
        <source>No days to show.</source>
        <translation>Gösterilecek gün yok.</translation>
    </message>
    <message>
        <source>Check the database server&apos;s clock.</source>
        <translation>Veritabanı sunucusunun saatini kontrol edin.</translation>
    </message>
    <message>
        <source>Day close</source>
        <translation>Gün sonu</translation>
    </message>
    <message>
        <source>Journal entry…</source>
        <translation>Yevmiye fişi…</translation>
    </message>
    <message>
        <source>Opening balance…</source>
        <translation>Açılış bakiyesi…</translation>
    </message>
</context>
<context>
    <name>tekil::ui::days::TrialBalanceView</name>
    <message>
        <source>Account</source>
        <translation>Hesap</translation>
    </message>
    <message>
        <source>Opening</source>
        <translation>Açılış</translation>
    </message>
    <message>
        <source>Debit</source>
        <translation>Borç</translation>
    </message>
    <message>
        <source>Credit</source>
        <translation>Alacak</translation>
    </message>
    <message>
        <source>Closing</source>
        <translation>Kapanış</translation>
    </message>
    <message>
        <source>Trial balance</source>
        <translation>Mizan</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>Yükleniyor…</translation>
    </message>
    <message>
        <source>No balances and no entries.</source>
        <translation>Bakiye ve kayıt yok.</translation>
    </message>
    <message>
        <source>Could not load the trial balance.</source>
        <translation>Mizan yüklenemedi.</translation>
    </message>
    <message>
        <source>%1: debits equal credits</source>
        <translation>%1: borç ve alacak eşit</translation>
    </message>
    <message>
        <source>%1: debits and credits differ</source>
        <translation>%1: borç ve alacak farklı</translation>
    </message>
    <message>
        <source>Account %1</source>
        <translation>Hesap %1</translation>
    </message>
    <message>
        <source>The Accounts page has the others.</source>
        <translation>Diğerleri Hesaplar sayfasındadır.</translation>
    </message>
    <message>
        <source>Debit balances are positive, credit balances negative. Double-click a row to open it.</source>
        <translation>Borç bakiyeleri artı, alacak bakiyeleri eksidir. Açmak için satıra çift tıklayın.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::engine::EnginesPage</name>
    <message>
        <source>Instances in the last 24 hours</source>
        <translation>Son 24 saatte çalışan motorlar</translation>
    </message>
    <message>
        <source>Circuit breakers</source>
        <translation>Devre kesiciler</translation>
    </message>
    <message>
        <source>Lock waits and long transactions</source>
        <translation>Kilit beklemeleri ve uzun süren işlemler</translation>
    </message>
    <message>
        <source>Tables and indexes</source>
        <translation>Tablolar ve indeksler</translation>
    </message>
    <message>
        <source>No engine is collecting metrics.</source>
        <translation>Metrik toplayan motor yok.</translation>
    </message>
    <message>
        <source>No engine has run in the last 24 hours.</source>
        <translation>Son 24 saatte hiçbir motor çalışmadı.</translation>
    </message>
    <message>
        <source>No running engine has called a provider.</source>
        <translation>Çalışan motorlar henüz sağlayıcıya istek göndermedi.</translation>
    </message>
    <message>
        <source>No lock waits or long transactions.</source>
        <translation>Kilit bekleyen veya uzun süren işlem yok.</translation>
    </message>
    <message>
        <source>Engines</source>
        <translation>Motorlar</translation>
    </message>
    <message>
        <source>all engines and the database</source>
        <translation>tüm motorlar ve veritabanı</translation>
    </message>
</context>
<context>
    <name>tekil::ui::evidence::EvidenceView</name>
    <message>
        <source>Compare</source>
        <translation>Karşılaştır</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Aç</translation>
    </message>
</context>
<context>
    <name>tekil::ui::handover::HandoverPage</name>
    <message>
        <source>The summary is on the clipboard.</source>
        <translation>Özet panoya kopyalandı.</translation>
    </message>
    <message>
        <source>For the next shift. A note cannot be edited or deleted.</source>
        <translation>Sonraki vardiya için. Not değiştirilemez ve silinemez.</translation>
    </message>
    <message>
        <source>add a handover note</source>
        <translation>devir notu ekleme</translation>
    </message>
    <message>
        <source>Nothing in this period.</source>
        <translation>Bu dönemde kayıt yok.</translation>
    </message>
    <message>
        <source>Choose an earlier time to see more.</source>
        <translation>Daha fazlası için daha erken bir zaman seçin.</translation>
    </message>
    <message>
        <source>Open record</source>
        <translation>Kaydı aç</translation>
    </message>
    <message>
        <source>Add handover note…</source>
        <translation>Devir notu ekle…</translation>
    </message>
    <message>
        <source>Copy summary</source>
        <translation>Özeti kopyala</translation>
    </message>
    <message>
        <source>Handover</source>
        <translation>Devir</translation>
    </message>
    <message>
        <source>Show what still waits</source>
        <translation>Hâlâ bekleyenleri göster</translation>
    </message>
    <message>
        <source>The note was added.</source>
        <translation>Not eklendi.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::handover::HandoverSummary</name>
    <message>
        <source>Handover note by %1, %2: %3</source>
        <comment>a person, a time, the note</comment>
        <translation>Devir notu (%1, %2): %3</translation>
    </message>
    <message>
        <source>Hidden for your role.</source>
        <translation>Görüntüleme yetkiniz yok.</translation>
    </message>
    <message>
        <source>Handover since %1</source>
        <translation>Devir özeti, başlangıç: %1</translation>
    </message>
    <message>
        <source>%1: %2 opened, %3 closed, %4 still waiting</source>
        <translation>%1: %2 açılan, %3 kapanan, %4 bekleyen</translation>
    </message>
    <message>
        <source>Last %1 hours</source>
        <translation>Son %1 saat</translation>
    </message>
    <message>
        <source>Since the last handover note</source>
        <translation>Son devir notundan beri</translation>
    </message>
    <message>
        <source>Chosen time</source>
        <translation>Seçilen zaman</translation>
    </message>
    <message>
        <source>Period</source>
        <translation>Dönem</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Başlangıç</translation>
    </message>
    <message>
        <source>No handover note yet.</source>
        <translation>Henüz devir notu yok.</translation>
    </message>
    <message>
        <source>Enter a date and a time such as %1 08:00.</source>
        <translation>%1 08:00 biçiminde bir tarih ve saat girin.</translation>
    </message>
    <message>
        <source>Choose a time in the last %1 days.</source>
        <translation>Son %1 gün içinde bir zaman seçin.</translation>
    </message>
    <message>
        <source>Start date</source>
        <translation>Başlangıç tarihi</translation>
    </message>
    <message>
        <source>Start time</source>
        <translation>Başlangıç saati</translation>
    </message>
    <message>
        <source>Alarm</source>
        <translation>Alarm</translation>
    </message>
</context>
<context>
    <name>tekil::ui::history::BalanceBars</name>
    <message>
        <source>Before</source>
        <translation>Önce</translation>
    </message>
    <message>
        <source>Processing and Unknown</source>
        <translation>İşleniyor ve Belirsiz</translation>
    </message>
    <message>
        <source>While reserved</source>
        <translation>Blokedeyken</translation>
    </message>
    <message>
        <source>%1 available</source>
        <translation>%1 kullanılabilir</translation>
    </message>
    <message>
        <source>%1 reserved</source>
        <translation>bloke %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::history::KeyHistoryDialog</name>
    <message>
        <source>Key history</source>
        <translation>Anahtar geçmişi</translation>
    </message>
    <message>
        <source>Requests with the key “%1”. Refusals are kept for 7 days.</source>
        <translation>“%1” anahtarlı istekler. Retler 7 gün saklanır.</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Kapat</translation>
    </message>
</context>
<context>
    <name>tekil::ui::history::KeyHistoryView</name>
    <message>
        <source>Merchant %1</source>
        <translation>İşyeri %1</translation>
    </message>
    <message>
        <source>Provider %1</source>
        <translation>Sağlayıcı %1</translation>
    </message>
    <message>
        <source>none posted</source>
        <translation>kayıt yok</translation>
    </message>
    <message>
        <source>Money on account %1</source>
        <translation>Hesap %1 bakiyesi</translation>
    </message>
</context>
<context>
    <name>tekil::ui::history::StepDetails</name>
    <message>
        <source>Time</source>
        <translation>Zaman</translation>
    </message>
    <message>
        <source>Last time</source>
        <translation>Sonuncusu</translation>
    </message>
    <message>
        <source>Effect</source>
        <translation>Etki</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Yok</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Sonuç</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Süre</translation>
    </message>
    <message>
        <source>Send deadline</source>
        <translation>Son gönderim</translation>
    </message>
    <message>
        <source>Show raw fields</source>
        <translation>Ham alanları göster</translation>
    </message>
    <message>
        <source>Select an arrow to see what is stored about it.</source>
        <translation>Kayıtlı bilgileri görmek için bir ok seçin.</translation>
    </message>
    <message>
        <source>Your role cannot view request and response bodies.</source>
        <translation>İstek ve yanıt içeriğini görüntüleme yetkiniz yok.</translation>
    </message>
    <message>
        <source>Request body</source>
        <translation>İstek gövdesi</translation>
    </message>
    <message>
        <source>Response body</source>
        <translation>Yanıt gövdesi</translation>
    </message>
</context>
<context>
    <name>tekil::ui::inbox::CauseList</name>
    <message numerus="yes">
        <source>%n operations</source>
        <translation>
            <numerusform>%n işlem</numerusform>
        </translation>
    </message>
    <message>
        <source>No common cause</source>
        <translation>Ortak neden yok</translation>
    </message>
    <message>
        <source>Other causes</source>
        <translation>Diğer nedenler</translation>
    </message>
    <message numerus="yes">
        <source>%n to review individually</source>
        <translation>
            <numerusform>%n işlem tek tek incelenecek</numerusform>
        </translation>
    </message>
    <message>
        <source>Causes</source>
        <translation>Nedenler</translation>
    </message>
</context>
<context>
    <name>tekil::ui::inbox::InboxPage</name>
    <message>
        <source>All</source>
        <translation>Tümü</translation>
    </message>
    <message>
        <source>No items match.</source>
        <translation>Eşleşen iş yok.</translation>
    </message>
    <message>
        <source>Clear the filter to see all items.</source>
        <translation>Tüm işleri görmek için filtreyi temizleyin.</translation>
    </message>
    <message>
        <source>Show all</source>
        <translation>Tümünü göster</translation>
    </message>
    <message>
        <source>Nothing is waiting.</source>
        <translation>Bekleyen iş yok.</translation>
    </message>
    <message>
        <source>Work that needs an operator appears here.</source>
        <translation>Operatör gerektiren işler burada görünür.</translation>
    </message>
    <message>
        <source>Inbox</source>
        <translation>İş kutusu</translation>
    </message>
    <message>
        <source>Views and filters</source>
        <translation>Görünümler ve filtreler</translation>
    </message>
    <message>
        <source>Resolved cases</source>
        <translation>Çözülen vakalar</translation>
    </message>
    <message>
        <source>Shift handover</source>
        <translation>Vardiya devri</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Dışa aktar…</translation>
    </message>
    <message>
        <source>%1 selected: %2</source>
        <translation>%1 seçili: %2</translation>
    </message>
    <message>
        <source>Another tab has matching items.</source>
        <translation>Başka bir sekmede eşleşen kayıtlar var.</translation>
    </message>
    <message>
        <source>Clear filter</source>
        <translation>Filtreyi temizle</translation>
    </message>
    <message>
        <source>Nothing is waiting for you.</source>
        <translation>Sizi bekleyen iş yok.</translation>
    </message>
    <message numerus="yes">
        <source>%n items wait for others.</source>
        <translation>
            <numerusform>%n kayıt başkalarını bekliyor.</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing is waiting for others.</source>
        <translation>Başkalarını bekleyen iş yok.</translation>
    </message>
    <message>
        <source>For me</source>
        <translation>Bende</translation>
    </message>
    <message>
        <source>Waiting for others</source>
        <translation>Başkalarında</translation>
    </message>
    <message>
        <source>Whose work</source>
        <translation>Kimin işi</translation>
    </message>
    <message>
        <source>Views, handover and export</source>
        <translation>Görünümler, devir ve dışa aktarma</translation>
    </message>
</context>
<context>
    <name>tekil::ui::inbox::InboxSource</name>
    <message>
        <source>Age</source>
        <translation>Süre</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Tür</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>Referans</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>Neden</translation>
    </message>
    <message>
        <source>Deadline</source>
        <translation>Son tarih</translation>
    </message>
    <message>
        <source>Assignee</source>
        <translation>Sorumlu</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rol</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Next inquiry</source>
        <translation>Sonraki sorgu</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>Inquiries</source>
        <translation>Sorgu</translation>
    </message>
    <message>
        <source>Idempotency key</source>
        <translation>Idempotency anahtarı</translation>
    </message>
    <message>
        <source>Last inquiry</source>
        <translation>Son sorgu</translation>
    </message>
    <message>
        <source>Suggested match</source>
        <translation>Önerilen eşleşme</translation>
    </message>
    <message>
        <source>In a file</source>
        <translation>Dosyada var</translation>
    </message>
    <message>
        <source>Not in the file</source>
        <translation>Dosyada yok</translation>
    </message>
    <message>
        <source>Similar line</source>
        <translation>Benzer satır</translation>
    </message>
    <message>
        <source>No file yet</source>
        <translation>Henüz dosya yok</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>Kanıt</translation>
    </message>
    <message>
        <source>field:value, for example kind:refund or amount&gt;%1</source>
        <translation>alan:değer, örneğin kind:refund veya amount&gt;%1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::inbox::OutagePanel</name>
    <message>
        <source>Inquire now</source>
        <translation>Sorgula</translation>
    </message>
    <message>
        <source>Resolve</source>
        <translation>Sonuçlandır</translation>
    </message>
    <message>
        <source>Show on the Unknown page</source>
        <translation>Belirsiz sayfasında göster</translation>
    </message>
    <message>
        <source>Get their outcomes from the provider, then resolve them together.</source>
        <translation>Sonuçları sağlayıcıdan öğrenin, sonra birlikte çözün.</translation>
    </message>
    <message>
        <source>Nothing selected.</source>
        <translation>Kayıt seçilmedi.</translation>
    </message>
    <message>
        <source>Select one in the list.</source>
        <translation>Listeden seçin.</translation>
    </message>
    <message>
        <source>for %1</source>
        <comment>how long</comment>
        <translation>%1 süredir</translation>
    </message>
    <message>
        <source>Actions apply to %1 of them at a time.</source>
        <translation>İşlemler her seferinde %1 tanesine uygulanır.</translation>
    </message>
    <message>
        <source>And %1 more.</source>
        <translation>%1 tane daha var.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::inbox::ProblemSource</name>
    <message>
        <source>Problem</source>
        <translation>Sorun</translation>
    </message>
    <message>
        <source>Cases</source>
        <translation>Vaka</translation>
    </message>
    <message>
        <source>Parked messages</source>
        <translation>Askıdaki mesajlar</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>Yapılacak işlem</translation>
    </message>
    <message>
        <source>Items</source>
        <translation>Kayıt sayısı</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Başlangıç</translation>
    </message>
</context>
<context>
    <name>tekil::ui::inbox::UnknownPage</name>
    <message>
        <source>Oldest first</source>
        <translation>Eskiden yeniye</translation>
    </message>
    <message>
        <source>Newest first</source>
        <translation>Yeniden eskiye</translation>
    </message>
    <message>
        <source>Largest first</source>
        <translation>Büyükten küçüğe</translation>
    </message>
    <message>
        <source>Smallest first</source>
        <translation>Küçükten büyüğe</translation>
    </message>
    <message>
        <source>Highest amount × age first</source>
        <translation>Tutar × süreye göre</translation>
    </message>
    <message>
        <source>Earliest deadline first</source>
        <translation>Son tarihi en yakın</translation>
    </message>
    <message>
        <source>The provider executed them…</source>
        <translation>Sağlayıcı bunları gerçekleştirdi…</translation>
    </message>
    <message>
        <source>The provider did not execute them…</source>
        <translation>Sağlayıcı bunları gerçekleştirmedi…</translation>
    </message>
    <message>
        <source>Reassign…</source>
        <translation>Başkasına ata…</translation>
    </message>
    <message>
        <source>Paste a list of executed operations…</source>
        <translation>Gerçekleşen işlemlerin listesini yapıştır…</translation>
    </message>
    <message>
        <source>Paste a list of operations that were not executed…</source>
        <translation>Gerçekleşmeyen işlemlerin listesini yapıştır…</translation>
    </message>
    <message>
        <source>Sort: %1</source>
        <translation>Sıralama: %1</translation>
    </message>
    <message>
        <source>Under 5 min</source>
        <translation>5 dk altı</translation>
    </message>
    <message>
        <source>5 to 30 min</source>
        <translation>5–30 dk</translation>
    </message>
    <message>
        <source>30 min to 2 h</source>
        <translation>30 dk – 2 sa</translation>
    </message>
    <message>
        <source>2 to 24 h</source>
        <translation>2–24 sa</translation>
    </message>
    <message>
        <source>Over 24 h</source>
        <translation>24 sa üzeri</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Tümü</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>Süre</translation>
    </message>
    <message>
        <source>At risk: %1</source>
        <translation>Riskte: %1</translation>
    </message>
    <message>
        <source>No items match.</source>
        <translation>Eşleşen iş yok.</translation>
    </message>
    <message>
        <source>Clear the filter to see all items.</source>
        <translation>Tüm işleri görmek için filtreyi temizleyin.</translation>
    </message>
    <message>
        <source>The list is limited to the cause chosen above.</source>
        <translation>Liste, yukarıda seçilen nedenle sınırlı.</translation>
    </message>
    <message>
        <source>The list is limited to the age chosen above.</source>
        <translation>Liste, yukarıda seçilen süreyle sınırlı.</translation>
    </message>
    <message>
        <source>Show all</source>
        <translation>Tümünü göster</translation>
    </message>
    <message>
        <source>Nothing is Unknown.</source>
        <translation>Belirsiz işlem yok.</translation>
    </message>
    <message>
        <source>Operations that are pending at a provider appear here once they are overdue.</source>
        <translation>Sağlayıcıda bekleyen işlemler, geciktiklerinde burada görünür.</translation>
    </message>
    <message>
        <source>Oldest %1 of %2</source>
        <translation>%2 işlemin en eski %1 tanesi</translation>
    </message>
    <message numerus="yes">
        <source>%n with the same cause</source>
        <translation>
            <numerusform>aynı nedenli %n işlem</numerusform>
        </translation>
    </message>
    <message>
        <source>The list is loading.</source>
        <translation>Liste yükleniyor.</translation>
    </message>
    <message>
        <source>Select items or a cause.</source>
        <translation>İş veya bir neden seçin.</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>Değişiklik yapılmadı.</translation>
    </message>
    <message>
        <source>Resolve</source>
        <translation>Sonuçlandır</translation>
    </message>
    <message>
        <source>Inquire now</source>
        <translation>Sorgula</translation>
    </message>
    <message>
        <source>More</source>
        <translation>Diğer</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Belirsiz</translation>
    </message>
</context>
<context>
    <name>tekil::ui::insights::InsightsPage</name>
    <message>
        <source>The figures below are still those of the last valid period.</source>
        <translation>Aşağıdaki rakamlar son geçerli döneme aittir.</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>Dışa aktar</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>All providers</source>
        <translation>Tüm sağlayıcılar</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>All merchants</source>
        <translation>Tüm işyerleri</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>Para birimi</translation>
    </message>
    <message>
        <source>All currencies</source>
        <translation>Tüm para birimleri</translation>
    </message>
    <message>
        <source>Figure</source>
        <translation>Gösterge</translation>
    </message>
    <message>
        <source>By provider</source>
        <translation>Sağlayıcı bazında</translation>
    </message>
    <message>
        <source>By merchant</source>
        <translation>İşyeri bazında</translation>
    </message>
    <message>
        <source>By period</source>
        <translation>Dönem bazında</translation>
    </message>
    <message>
        <source>Decline reasons</source>
        <translation>Ret nedenleri</translation>
    </message>
    <message>
        <source>Breakdown</source>
        <translation>Kırılım</translation>
    </message>
    <message>
        <source>No Failed payments in this period.</source>
        <translation>Bu dönemde başarısız ödeme yok.</translation>
    </message>
    <message>
        <source>No payments in this period.</source>
        <translation>Bu dönemde ödeme yok.</translation>
    </message>
    <message>
        <source>Show payments</source>
        <translation>Ödemeleri göster</translation>
    </message>
    <message>
        <source>Show those of the period before</source>
        <translation>Önceki döneminkileri göster</translation>
    </message>
    <message>
        <source>Counting needs a running engine with the metrics role, and waits for long transactions.</source>
        <translation>Sayım, metrics rolünde çalışan bir motor gerektirir ve uzun veritabanı işlemlerini bekler.</translation>
    </message>
    <message>
        <source>Payments have not been counted yet.</source>
        <translation>Ödemeler henüz sayılmadı.</translation>
    </message>
    <message>
        <source>Earlier payments are being counted: %1 done.</source>
        <translation>Eski ödemeler sayılıyor: %1 tamamlandı.</translation>
    </message>
    <message>
        <source>Figures are complete from %1.</source>
        <translation>Rakamlar %1 itibarıyla tamdır.</translation>
    </message>
    <message>
        <source>Payments after %1 have not been counted yet.</source>
        <translation>%1 sonrasındaki ödemeler henüz sayılmadı.</translation>
    </message>
    <message>
        <source>Completed</source>
        <translation>Tamamlanan</translation>
    </message>
    <message>
        <source>%1 from %2</source>
        <translation>%1, önce %2</translation>
    </message>
    <message>
        <source>No comparison</source>
        <translation>Karşılaştırma yok</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>%1 over 1 s</source>
        <translation>1 sn üzeri: %1</translation>
    </message>
    <message>
        <source>%1 Unknown</source>
        <translation>%1 belirsiz</translation>
    </message>
    <message>
        <source>Counted up to %1</source>
        <translation>%1 anına kadar sayıldı</translation>
    </message>
    <message>
        <source>Insights</source>
        <translation>Analizler</translation>
    </message>
    <message>
        <source>by day of creation in %1, compared with %2</source>
        <translation>%1 saatiyle oluşturulma gününe göre, %2 ile karşılaştırma</translation>
    </message>
</context>
<context>
    <name>tekil::ui::insights::TrendChart</name>
    <message>
        <source>Trend: %1</source>
        <translation>Eğilim: %1</translation>
    </message>
    <message>
        <source>%1: %2, before %3</source>
        <translation>%1: %2, önceki %3</translation>
    </message>
    <message>
        <source>This period</source>
        <translation>Bu dönem</translation>
    </message>
    <message>
        <source>Period before</source>
        <translation>Önceki dönem</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ledger::AccountDetail</name>
    <message>
        <source>Ledger</source>
        <translation>Hareketler</translation>
    </message>
    <message>
        <source>Reservations</source>
        <translation>Blokeler</translation>
    </message>
    <message>
        <source>newest first</source>
        <translation>yeniden eskiye</translation>
    </message>
    <message>
        <source>oldest first</source>
        <translation>eskiden yeniye</translation>
    </message>
    <message>
        <source>before %1, %2</source>
        <translation>%1 öncesi, %2</translation>
    </message>
    <message>
        <source>The balance is zero.</source>
        <translation>Bakiye sıfır.</translation>
    </message>
    <message>
        <source>Show all entries</source>
        <translation>Tüm kayıtları göster</translation>
    </message>
    <message>
        <source>posted by %1</source>
        <translation>kaydeden %1</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>Hesap</translation>
    </message>
    <message>
        <source>as of 2026-03-04 14:00</source>
        <translation>04.03.2026 14:00 itibarıyla</translation>
    </message>
    <message>
        <source>As of</source>
        <translation>Bakiye tarihi</translation>
    </message>
    <message>
        <source>No account selected.</source>
        <translation>Hesap seçilmedi.</translation>
    </message>
    <message>
        <source>Select one in the list, or search with Ctrl+K.</source>
        <translation>Listeden seçin veya Ctrl+K ile arayın.</translation>
    </message>
    <message>
        <source>Loading account %1</source>
        <translation>%1 numaralı hesap yükleniyor</translation>
    </message>
    <message>
        <source>Account %1 not found.</source>
        <translation>%1 numaralı hesap bulunamadı.</translation>
    </message>
    <message>
        <source>before %1: balance %2</source>
        <translation>%1 öncesi: bakiye %2</translation>
    </message>
    <message>
        <source>This account has no entries.</source>
        <translation>Bu hesapta hareket yok.</translation>
    </message>
    <message>
        <source>No entries before %1.</source>
        <translation>%1 öncesinde hareket yok.</translation>
    </message>
    <message>
        <source>The balance was zero at that time.</source>
        <translation>O tarihte bakiye sıfırdı.</translation>
    </message>
    <message>
        <source>View account %1</source>
        <translation>%1 numaralı hesabı göster</translation>
    </message>
    <message>
        <source>Entries: %1</source>
        <translation>%1 kayıt</translation>
    </message>
    <message>
        <source>Entries: %1 or more</source>
        <translation>En az %1 kayıt</translation>
    </message>
    <message>
        <source>Entries: %1 of %2</source>
        <translation>%1 / %2 kayıt</translation>
    </message>
    <message>
        <source>A date, with an optional time: 2026-03-04 14:00, today, yesterday</source>
        <translation>Tarih veya tarih ve saat: 04.03.2026 14:00, bugün, dün</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>Dışa aktar</translation>
    </message>
    <message>
        <source>Press Esc for the list of accounts.</source>
        <translation>Hesap listesi için Esc tuşuna basın.</translation>
    </message>
    <message>
        <source>Account %1</source>
        <translation>Hesap %1</translation>
    </message>
    <message>
        <source>All accounts</source>
        <translation>Tüm hesaplar</translation>
    </message>
    <message>
        <source>Statement</source>
        <translation>Ekstre</translation>
    </message>
    <message>
        <source>Active reservations</source>
        <translation>Aktif blokeler</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ledger::AccountMenu</name>
    <message>
        <source>Change</source>
        <comment>a verb</comment>
        <translation>Değiştir</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ledger::AccountsPage</name>
    <message>
        <source>Accounts</source>
        <translation>Hesaplar</translation>
    </message>
    <message>
        <source>as of %1</source>
        <comment>a time, or now</comment>
        <translation>%1 itibarıyla</translation>
    </message>
    <message>
        <source>now</source>
        <translation>şu an</translation>
    </message>
    <message>
        <source>No account matches %1.</source>
        <translation>%1 ile eşleşen hesap yok.</translation>
    </message>
    <message>
        <source>Clear filter</source>
        <translation>Filtreyi temizle</translation>
    </message>
    <message>
        <source>more than %1</source>
        <translation>%1 üzeri</translation>
    </message>
    <message>
        <source>%1 of %2%3 accounts</source>
        <translation>%1 / %2%3 hesap</translation>
    </message>
    <message>
        <source>Account %1</source>
        <translation>Hesap %1</translation>
    </message>
    <message>
        <source>account</source>
        <translation>hesap</translation>
    </message>
    <message>
        <source>No accounts yet.</source>
        <translation>Henüz hesap yok.</translation>
    </message>
    <message>
        <source>Press Esc to clear the filter.</source>
        <translation>Filtreyi temizlemek için Esc&apos;ye basın.</translation>
    </message>
    <message>
        <source>%1 or more accounts</source>
        <translation>En az %1 hesap</translation>
    </message>
    <message>
        <source>Export with status and kind</source>
        <translation>Durum ve türle dışa aktar</translation>
    </message>
    <message>
        <source>An admin or finance operator opens one.</source>
        <translation>Hesabı bir yönetici veya finans operatörü açar.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ledger::BalanceBlock</name>
    <message>
        <source>Posted</source>
        <translation>Bakiye</translation>
    </message>
    <message>
        <source>Reserved</source>
        <translation>Bloke</translation>
    </message>
    <message>
        <source>Available</source>
        <translation>Kullanılabilir</translation>
    </message>
    <message>
        <source>Owes</source>
        <translation>Borç</translation>
    </message>
</context>
<context>
    <name>tekil::ui::ledger::BalanceChart</name>
    <message>
        <source>Available and reserved money over time</source>
        <translation>Zaman içinde kullanılabilir ve blokeli tutar</translation>
    </message>
    <message>
        <source>Available</source>
        <translation>Kullanılabilir</translation>
    </message>
    <message>
        <source>Reserved</source>
        <translation>Bloke</translation>
    </message>
    <message>
        <source>too many later entries to chart this period; use Statement</source>
        <translation>bu dönemden sonra çok fazla kayıt var; Ekstre&apos;yi kullanın</translation>
    </message>
    <message>
        <source>in %1 · out %2 in this period</source>
        <translation>bu dönemde giren %1 · çıkan %2</translation>
    </message>
    <message>
        <source>in %1 · out %2 since %3; Statement has the rest</source>
        <translation>%3 sonrasında giren %1 · çıkan %2; öncesi Ekstre&apos;de</translation>
    </message>
</context>
<context>
    <name>tekil::ui::messages::DiscardDialog</name>
    <message>
        <source>Reason</source>
        <translation>Gerekçe</translation>
    </message>
    <message>
        <source>Discard parked messages</source>
        <translation>Askıdaki mesajları sil</translation>
    </message>
    <message>
        <source>Selected: %1</source>
        <translation>Seçili: %1</translation>
    </message>
    <message>
        <source>Discard %1</source>
        <comment>a number of messages</comment>
        <translation>%1 mesajı sil</translation>
    </message>
    <message>
        <source>Enter a reason of at most %1 characters.</source>
        <translation>En çok %1 karakterlik bir gerekçe girin.</translation>
    </message>
    <message>
        <source>A discarded message is never delivered and cannot be restored. Later messages of its payment or withdrawal are then sent. No money moves.</source>
        <translation>Silinen mesaj hiçbir zaman iletilmez ve geri getirilemez. Ardından aynı ödemenin veya para çekmenin sonraki mesajları gönderilir. Para hareketi olmaz.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::messages::MessageDetail</name>
    <message>
        <source>The worker rejected this message. It stays here until you retry or discard it.</source>
        <translation>İşleyici bu mesajı reddetti. Siz yeniden deneyene veya silene kadar burada kalır.</translation>
    </message>
    <message>
        <source>This webhook is waiting for the merchant&apos;s endpoint to accept it.</source>
        <translation>Bu webhook, işyerinin sunucusu tarafından kabul edilmeyi bekliyor.</translation>
    </message>
    <message>
        <source>This message is waiting for a worker.</source>
        <translation>Bu mesaj bir işleyici bekliyor.</translation>
    </message>
    <message>
        <source>This message is waiting for the relay to hand it to the broker.</source>
        <translation>Bu mesaj, aktarıcının onu mesaj kuyruğuna iletmesini bekliyor.</translation>
    </message>
    <message>
        <source>No longer listed</source>
        <translation>Artık listede değil</translation>
    </message>
    <message>
        <source>Unrecognized message</source>
        <translation>Tanınmayan mesaj</translation>
    </message>
    <message>
        <source>This message has been delivered or discarded.</source>
        <translation>Bu mesaj iletildi veya silindi.</translation>
    </message>
    <message>
        <source>This message belongs to no known payment.</source>
        <translation>Bu mesaj bilinen bir ödemeye ait değil.</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <translation>Adres</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>Oluşturma</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>Deneme</translation>
    </message>
    <message>
        <source>Parked at</source>
        <translation>Askıya alınma</translation>
    </message>
    <message>
        <source>Next attempt</source>
        <translation>Sonraki deneme</translation>
    </message>
    <message>
        <source>Retried until</source>
        <translation>Denemelerin bitişi</translation>
    </message>
    <message>
        <source>Your role may not see payloads, because they can contain customer data.</source>
        <translation>Mesaj içerikleri müşteri verisi barındırabildiği için rolünüze gösterilmez.</translation>
    </message>
    <message>
        <source>Showing the first %1 of %2 bytes.</source>
        <translation>%2 baytın ilk %1 baytı gösteriliyor.</translation>
    </message>
    <message>
        <source>Last error</source>
        <translation>Son hata</translation>
    </message>
    <message>
        <source>Payload</source>
        <translation>İçerik</translation>
    </message>
    <message>
        <source>Select a message in the list.</source>
        <translation>Listeden bir mesaj seçin.</translation>
    </message>
    <message>
        <source>No message selected.</source>
        <translation>Mesaj seçilmedi.</translation>
    </message>
    <message>
        <source>The endpoint did not accept this webhook. Later webhooks of this payment or withdrawal wait until you retry or discard it.</source>
        <translation>İşyerinin sunucusu bu webhook&apos;u kabul etmedi. Siz yeniden deneyene veya silene kadar bu ödemenin veya para çekmenin sonraki webhook&apos;ları bekler.</translation>
    </message>
    <message>
        <source>The relay could not send this message. Later messages of this payment or withdrawal wait until you retry or discard it.</source>
        <translation>Aktarıcı bu mesajı gönderemedi. Siz yeniden deneyene veya silene kadar bu ödemenin veya para çekmenin sonraki mesajları bekler.</translation>
    </message>
    <message>
        <source>An earlier message of this payment or withdrawal must be delivered or discarded first.</source>
        <translation>Önce bu ödemenin veya para çekmenin daha eski bir mesajı iletilmeli veya silinmeli.</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>Referans</translation>
    </message>
    <message numerus="yes">
        <source>Resend %n messages</source>
        <translation>
            <numerusform>%n mesajı yeniden gönder</numerusform>
        </translation>
    </message>
    <message>
        <source>Resend</source>
        <translation>Yeniden gönder</translation>
    </message>
    <message>
        <source>Discard…</source>
        <translation>Sil…</translation>
    </message>
</context>
<context>
    <name>tekil::ui::messages::MessageSource</name>
    <message>
        <source>Stage</source>
        <translation>Aşama</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Tür</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Payment</source>
        <translation>Ödeme</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>Süre</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>Deneme</translation>
    </message>
    <message>
        <source>Last error</source>
        <translation>Son hata</translation>
    </message>
    <message>
        <source>Parked at</source>
        <translation>Askıya alınma</translation>
    </message>
    <message>
        <source>Next attempt</source>
        <translation>Sonraki deneme</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
</context>
<context>
    <name>tekil::ui::messages::MessageSummary</name>
    <message>
        <source>Outbox backlog</source>
        <translation>Giden kutusu</translation>
    </message>
    <message>
        <source>Oldest unsent</source>
        <translation>En eski mesaj</translation>
    </message>
    <message>
        <source>Worker queue</source>
        <translation>İş kuyruğu</translation>
    </message>
    <message>
        <source>Waiting webhooks</source>
        <translation>Bekleyen webhook</translation>
    </message>
    <message>
        <source>Parked</source>
        <translation>Askıda</translation>
    </message>
    <message>
        <source>No running engine has the relay role.</source>
        <translation>relay rolünde çalışan motor yok.</translation>
    </message>
    <message>
        <source>Messages stay in the outbox until you start one.</source>
        <translation>Bu rolde bir motor başlatılana kadar mesajlar giden kutusunda kalır.</translation>
    </message>
    <message>
        <source>No running engine has the worker role.</source>
        <translation>worker rolünde çalışan motor yok.</translation>
    </message>
    <message>
        <source>Messages stay in the worker queue until you start one.</source>
        <translation>Bu rolde bir motor başlatılana kadar mesajlar iş kuyruğunda kalır.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::messages::MessagesPage</name>
    <message>
        <source>Messages</source>
        <translation>Mesajlar</translation>
    </message>
    <message>
        <source>Selected: %1</source>
        <translation>Seçili: %1</translation>
    </message>
    <message>
        <source>No message matches %1.</source>
        <translation>%1 filtresine uyan mesaj yok.</translation>
    </message>
    <message>
        <source>Clear filter</source>
        <translation>Filtreyi temizle</translation>
    </message>
    <message>
        <source>No waiting messages.</source>
        <translation>Bekleyen mesaj yok.</translation>
    </message>
    <message>
        <source>Delivered webhooks appear in each payment&apos;s timeline.</source>
        <translation>İletilen webhook&apos;lar ödemenin zaman çizelgesinde görünür.</translation>
    </message>
    <message>
        <source>Messages: %1</source>
        <translation>%1 mesaj</translation>
    </message>
    <message>
        <source>Messages: %1 or more</source>
        <translation>En az %1 mesaj</translation>
    </message>
    <message>
        <source>Retry now</source>
        <translation>Şimdi dene</translation>
    </message>
    <message>
        <source>Retry all matching…</source>
        <translation>Filtreye uyanları dene…</translation>
    </message>
    <message>
        <source>Select at most %1 messages.</source>
        <translation>En çok %1 mesaj seçin.</translation>
    </message>
    <message>
        <source>No message selected.</source>
        <translation>Mesaj seçilmedi.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::messages::RetryAllDialog</name>
    <message>
        <source>Counting messages…</source>
        <translation>Mesajlar sayılıyor…</translation>
    </message>
    <message>
        <source>Retry parked messages</source>
        <translation>Askıdaki mesajları yeniden dene</translation>
    </message>
    <message>
        <source>Retry waiting messages</source>
        <translation>Bekleyen mesajları yeniden dene</translation>
    </message>
    <message>
        <source>No filter</source>
        <translation>Filtre yok</translation>
    </message>
    <message>
        <source>Each message becomes due now and gets a new retry budget.</source>
        <translation>Her mesaj hemen sıraya alınır ve deneme sayısı sıfırlanır.</translation>
    </message>
    <message>
        <source>Each message becomes due now. Messages that are already due are not counted.</source>
        <translation>Her mesaj hemen sıraya alınır. Zaten sırada olanlar sayılmaz.</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>Yeniden dene</translation>
    </message>
    <message>
        <source>More than %1 messages match. This retries the first %1; repeat it for the rest.</source>
        <translation>Filtreye uyan mesaj sayısı %1 sınırını aşıyor. İlk %1 mesaj yeniden denenecek; kalanlar için işlemi tekrarlayın.</translation>
    </message>
    <message>
        <source>Matching messages: %1</source>
        <translation>Filtreye uyan mesajlar: %1</translation>
    </message>
    <message>
        <source>Retry %1</source>
        <comment>a number of messages</comment>
        <translation>%1 mesajı yeniden dene</translation>
    </message>
</context>
<context>
    <name>tekil::ui::metrics::AlarmsPage</name>
    <message>
        <source>Export history</source>
        <translation>Geçmişi dışa aktar</translation>
    </message>
    <message>
        <source>Alarm history</source>
        <translation>Alarm geçmişi</translation>
    </message>
    <message>
        <source>Thresholds</source>
        <translation>Eşikler</translation>
    </message>
    <message>
        <source>Latest %1 alarms</source>
        <translation>Son %1 alarm</translation>
    </message>
    <message>
        <source>Alarms</source>
        <translation>Alarmlar</translation>
    </message>
    <message>
        <source>all engines</source>
        <translation>tüm motorlar</translation>
    </message>
</context>
<context>
    <name>tekil::ui::metrics::AlarmsPanel</name>
    <message>
        <source>Priority</source>
        <translation>Öncelik</translation>
    </message>
    <message>
        <source>Alarm and peak value</source>
        <translation>Alarm ve en yüksek değer</translation>
    </message>
    <message>
        <source>Raised</source>
        <translation>Başlangıç</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Süre</translation>
    </message>
    <message>
        <source>Operator response</source>
        <translation>Operatör işlemi</translation>
    </message>
    <message>
        <source>Alarm history</source>
        <translation>Alarm geçmişi</translation>
    </message>
    <message>
        <source>No alarm has been raised.</source>
        <translation>Henüz alarm oluşmadı.</translation>
    </message>
    <message>
        <source>Engines with the metrics role record alarms here.</source>
        <translation>Alarmları metrics rolündeki motorlar kaydeder.</translation>
    </message>
    <message>
        <source>Active</source>
        <translation>Aktif</translation>
    </message>
    <message>
        <source>Cleared</source>
        <translation>Sona erdi</translation>
    </message>
    <message>
        <source>Select an alarm to see its next step.</source>
        <translation>Yapılacak işlemi görmek için bir alarm seçin.</translation>
    </message>
    <message>
        <source>Next step: %1</source>
        <translation>Yapılacak işlem: %1</translation>
    </message>
    <message>
        <source>Show charts</source>
        <translation>Grafikleri göster</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>Kimlik</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Tür</translation>
    </message>
    <message>
        <source>Object</source>
        <translation>Nesne</translation>
    </message>
    <message>
        <source>Operator</source>
        <translation>Operatör</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Gerekçe</translation>
    </message>
</context>
<context>
    <name>tekil::ui::metrics::ChartsPanel</name>
    <message>
        <source>Show payments</source>
        <translation>Ödemeleri göster</translation>
    </message>
    <message>
        <source>Expand the chart</source>
        <translation>Grafiği büyüt</translation>
    </message>
    <message>
        <source>Show all charts (Esc)</source>
        <translation>Tüm grafikleri göster (Esc)</translation>
    </message>
</context>
<context>
    <name>tekil::ui::metrics::MetricsPage</name>
    <message>
        <source>Charts</source>
        <translation>Grafikler</translation>
    </message>
    <message>
        <source>Total</source>
        <translation>Toplam</translation>
    </message>
    <message>
        <source>By merchant</source>
        <translation>İşyeri bazında</translation>
    </message>
    <message>
        <source>By provider</source>
        <translation>Sağlayıcı bazında</translation>
    </message>
    <message>
        <source>Breakdown</source>
        <translation>Kırılım</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation>Uzaklaştır</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Kaydet</translation>
    </message>
    <message>
        <source>Save as PNG…</source>
        <translation>PNG olarak kaydet…</translation>
    </message>
    <message>
        <source>Save as CSV…</source>
        <translation>CSV olarak kaydet…</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Kapat</translation>
    </message>
    <message>
        <source>%1 per point</source>
        <translation>Nokta başına %1</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>%1 kaydedildi</translation>
    </message>
    <message>
        <source>Save charts</source>
        <translation>Grafikleri kaydet</translation>
    </message>
    <message>
        <source>Cannot save %1.</source>
        <translation>%1 kaydedilemedi.</translation>
    </message>
    <message>
        <source>all engines · drag to zoom · click a legend entry to isolate it</source>
        <translation>tüm motorlar · yakınlaştırmak için sürükleyin · tek seri için adına tıklayın</translation>
    </message>
</context>
<context>
    <name>tekil::ui::metrics::ThresholdDialog</name>
    <message>
        <source>Threshold (%1)</source>
        <translation>Eşik (%1)</translation>
    </message>
    <message>
        <source>Turn this alarm off</source>
        <translation>Bu alarmı kapat</translation>
    </message>
    <message>
        <source>Continue…</source>
        <translation>Devam…</translation>
    </message>
    <message>
        <source>Current: %1. New: %2.</source>
        <translation>Mevcut: %1. Yeni: %2.</translation>
    </message>
    <message>
        <source>Enter a whole number from 0 to %1.</source>
        <translation>0 ile %1 arasında bir tam sayı girin.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::metrics::ThresholdsPanel</name>
    <message>
        <source>Alarm</source>
        <translation>Alarm</translation>
    </message>
    <message>
        <source>Priority</source>
        <translation>Öncelik</translation>
    </message>
    <message>
        <source>Threshold</source>
        <translation>Eşik</translation>
    </message>
    <message>
        <source>Delay</source>
        <translation>Bekleme</translation>
    </message>
    <message>
        <source>Clears at</source>
        <translation>Sona erme koşulu</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>Yapılacak işlem</translation>
    </message>
    <message>
        <source>Alarm thresholds</source>
        <translation>Alarm eşikleri</translation>
    </message>
    <message>
        <source>Show request</source>
        <translation>Talebi göster</translation>
    </message>
    <message>
        <source>Change threshold…</source>
        <translation>Eşiği değiştir…</translation>
    </message>
    <message>
        <source>Request a threshold change</source>
        <translation>Eşik değişikliği talebi</translation>
    </message>
    <message>
        <source>Request change</source>
        <translation>Değişiklik talep et</translation>
    </message>
    <message>
        <source>≤ %1 for %2</source>
        <translation>%2 boyunca ≤ %1</translation>
    </message>
    <message>
        <source>Pending approval</source>
        <translation>Onay bekleyen</translation>
    </message>
    <message>
        <source>An admin or finance operator requests a change, and another finance operator approves it.</source>
        <translation>Değişikliği yönetici veya finans operatörü talep eder, başka bir finans operatörü onaylar.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::overview::BooksLine</name>
    <message>
        <source>Debits = credits</source>
        <comment>the two sides of the books</comment>
        <translation>Borç = alacak</translation>
    </message>
</context>
<context>
    <name>tekil::ui::overview::DemoJobs</name>
    <message>
        <source>Start here</source>
        <translation>Buradan başlayın</translation>
    </message>
    <message>
        <source>Resolve an Unknown payment</source>
        <translation>Belirsiz bir ödemeyi çözün</translation>
    </message>
    <message>
        <source>Approve a refund, as finance1</source>
        <translation>finance1 olarak iade onaylayın</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Kapat</translation>
    </message>
    <message>
        <source>Read a key&apos;s history, as support1</source>
        <translation>support1 olarak anahtar geçmişini okuyun</translation>
    </message>
</context>
<context>
    <name>tekil::ui::overview::FlowPage</name>
    <message>
        <source>No requests yet.</source>
        <translation>Henüz istek yok.</translation>
    </message>
    <message>
        <source>Requests appear here when a merchant sends one.</source>
        <translation>Bir işyeri istek gönderdiğinde burada görünür.</translation>
    </message>
    <message>
        <source>Nothing matches %1.</source>
        <translation>%1 ile eşleşen kayıt yok.</translation>
    </message>
    <message>
        <source>Press Esc to clear the filter.</source>
        <translation>Filtreyi temizlemek için Esc&apos;ye basın.</translation>
    </message>
    <message>
        <source>Clear filter</source>
        <translation>Filtreyi temizle</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1: %2 requests; repeats of one key share a row</source>
        <translation>%1: %2 istek; bir anahtarın tekrarları aynı satırdadır</translation>
    </message>
    <message>
        <source>Requests: %1 · Rows: %2</source>
        <translation>İstek: %1 · Satır: %2</translation>
    </message>
    <message>
        <source>Requests</source>
        <comment>API requests</comment>
        <translation>İstekler</translation>
    </message>
</context>
<context>
    <name>tekil::ui::overview::FlowSource</name>
    <message>
        <source>All requests</source>
        <translation>Tüm istekler</translation>
    </message>
    <message>
        <source>New operations</source>
        <translation>Yeni işlemler</translation>
    </message>
    <message>
        <source>Duplicates stopped</source>
        <translation>Durdurulan tekrarlar</translation>
    </message>
    <message>
        <source>Lease taken over</source>
        <translation>Kilit devralındı</translation>
    </message>
    <message>
        <source>Double charge</source>
        <translation>Çift çekim</translation>
    </message>
    <message>
        <source>Show</source>
        <comment>which rows</comment>
        <translation>Göster</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Sonuç</translation>
    </message>
    <message>
        <source>Requests</source>
        <comment>API requests</comment>
        <translation>İstekler</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zaman</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Operation</source>
        <translation>İşlem</translation>
    </message>
    <message>
        <source>Idempotency key</source>
        <translation>Idempotency anahtarı</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>New key</source>
        <translation>Yeni anahtar</translation>
    </message>
    <message>
        <source>Duplicates stopped today</source>
        <translation>Bugün durdurulan tekrarlar</translation>
    </message>
    <message>
        <source>Changed requests today</source>
        <translation>Bugünün değişmiş istekleri</translation>
    </message>
    <message>
        <source>All double charges</source>
        <translation>Tüm çift çekimler</translation>
    </message>
    <message>
        <source>field:value, for example flow:replay created:today</source>
        <translation>alan:değer, örneğin flow:replay created:today</translation>
    </message>
</context>
<context>
    <name>tekil::ui::overview::Headline</name>
    <message>
        <source>checked %1 ago</source>
        <translation>%1 önce kontrol edildi</translation>
    </message>
    <message>
        <source>no check has run yet</source>
        <translation>henüz kontrol yapılmadı</translation>
    </message>
    <message>
        <source>request</source>
        <comment>after 1</comment>
        <translation>istek</translation>
    </message>
    <message>
        <source>requests</source>
        <comment>after a number</comment>
        <translation>istek</translation>
    </message>
    <message>
        <source>operation</source>
        <comment>after 1</comment>
        <translation>işlem</translation>
    </message>
    <message>
        <source>operations</source>
        <comment>after a number</comment>
        <translation>işlem</translation>
    </message>
    <message>
        <source>duplicate stopped</source>
        <translation>tekrar durduruldu</translation>
    </message>
    <message>
        <source>duplicates stopped</source>
        <translation>tekrar durduruldu</translation>
    </message>
    <message>
        <source>double charge found</source>
        <translation>çift çekim bulundu</translation>
    </message>
    <message>
        <source>double charges found</source>
        <translation>çift çekim bulundu</translation>
    </message>
</context>
<context>
    <name>tekil::ui::overview::OverviewPage</name>
    <message>
        <source>Overview</source>
        <translation>Genel bakış</translation>
    </message>
    <message>
        <source>loading</source>
        <translation>yükleniyor</translation>
    </message>
    <message>
        <source>Providers</source>
        <translation>Sağlayıcılar</translation>
    </message>
    <message>
        <source>Idempotency state machine</source>
        <translation>Idempotency durum makinesi</translation>
    </message>
    <message>
        <source>bands count this period; Processing, holds and Unknown show what is there now</source>
        <translation>şeritler bu dönemi sayar; İşleniyor, provizyon ve Belirsiz şu anı gösterir</translation>
    </message>
    <message>
        <source>success · p95</source>
        <translation>başarı · p95</translation>
    </message>
    <message>
        <source>None yet</source>
        <translation>Henüz yok</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>Neler oldu</translation>
    </message>
    <message>
        <source>Nothing in this period</source>
        <translation>Bu dönemde olay yok</translation>
    </message>
    <message>
        <source>%1 +%2 more</source>
        <comment>currencies</comment>
        <translation>%1 +%2 daha</translation>
    </message>
    <message>
        <source>counted so far: %1</source>
        <translation>şu ana kadar sayılan: %1</translation>
    </message>
    <message>
        <source>Period: %1</source>
        <translation>Dönem: %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::overview::SideList</name>
    <message>
        <source>%1 of %2</source>
        <comment>rows shown</comment>
        <translation>%1 / %2</translation>
    </message>
</context>
<context>
    <name>tekil::ui::payments::CustomerBlock</name>
    <message>
        <source>Message for the customer</source>
        <translation>Müşteriye verilecek bilgi</translation>
    </message>
    <message>
        <source>Copy the message in %1</source>
        <translation>%1 metni kopyala</translation>
    </message>
</context>
<context>
    <name>tekil::ui::payments::NotesBlock</name>
    <message>
        <source>Notes</source>
        <translation>Notlar</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>a person, when</comment>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Hidden for your role.</source>
        <translation>Görüntüleme yetkiniz yok.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::payments::PaymentInspector</name>
    <message>
        <source>for %1</source>
        <comment>how long it has been in this state</comment>
        <translation>%1 süredir</translation>
    </message>
    <message>
        <source>%1, as of %2</source>
        <translation>%1, %2 itibarıyla</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>Özet</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>İstek</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Göster</translation>
    </message>
    <message>
        <source>Select one in the list, or search with Ctrl+K.</source>
        <translation>Listeden seçin veya Ctrl+K ile arayın.</translation>
    </message>
    <message>
        <source>It will load when the database responds.</source>
        <translation>Veritabanı yanıt verince yüklenecek.</translation>
    </message>
    <message>
        <source>Merchant&apos;s request</source>
        <translation>İşyerinin isteği</translation>
    </message>
    <message>
        <source>Stored response, returned for every retry</source>
        <translation>Kayıtlı yanıt, her tekrarda aynen döner</translation>
    </message>
    <message>
        <source>Stored response</source>
        <translation>Kayıtlı yanıt</translation>
    </message>
    <message>
        <source>Details panel</source>
        <translation>Ayrıntı paneli</translation>
    </message>
    <message>
        <source>The payment&apos;s own reference is %1.</source>
        <translation>Ödemenin kendi referansı %1.</translation>
    </message>
    <message>
        <source>Extra charge of %1.</source>
        <translation>Fazla tahsilat: %1.</translation>
    </message>
    <message>
        <source>Charged twice (case %1)</source>
        <translation>İki kez tahsil edildi (vaka %1)</translation>
    </message>
    <message>
        <source>Charged after failure (case %1)</source>
        <translation>Başarısız olduktan sonra tahsil edildi (vaka %1)</translation>
    </message>
    <message>
        <source>Open case</source>
        <translation>Vakayı aç</translation>
    </message>
    <message>
        <source>net paid %1</source>
        <translation>net ödenen %1</translation>
    </message>
    <message>
        <source>Nothing selected.</source>
        <translation>Kayıt seçilmedi.</translation>
    </message>
    <message>
        <source>Record %1</source>
        <translation>Kayıt %1</translation>
    </message>
    <message>
        <source>No record has this ID.</source>
        <translation>Bu kimlikte kayıt yok.</translation>
    </message>
    <message>
        <source>Loading the record…</source>
        <translation>Kayıt yükleniyor…</translation>
    </message>
    <message>
        <source>Could not load the record.</source>
        <translation>Kayıt yüklenemedi.</translation>
    </message>
    <message>
        <source>evidence due %1</source>
        <translation>kanıt için son gün %1</translation>
    </message>
    <message>
        <source>Another payment paid this invoice.</source>
        <translation>Bu fatura başka bir ödemeyle ödendi.</translation>
    </message>
    <message>
        <source>Another payment for this invoice is open.</source>
        <translation>Bu fatura için başka bir ödeme açık.</translation>
    </message>
    <message>
        <source>Record tabs</source>
        <translation>Kayıt sekmeleri</translation>
    </message>
    <message>
        <source>Full page</source>
        <translation>Tam sayfa</translation>
    </message>
    <message>
        <source>Open payment</source>
        <translation>Ödemeyi aç</translation>
    </message>
    <message>
        <source>ID %1</source>
        <translation>Kimlik %1</translation>
    </message>
    <message>
        <source>Key %1 · ID %2</source>
        <translation>Anahtar %1 · Kimlik %2</translation>
    </message>
    <message>
        <source>Key history</source>
        <translation>Anahtar geçmişi</translation>
    </message>
    <message>
        <source>Copy message</source>
        <translation>Mesajı kopyala</translation>
    </message>
</context>
<context>
    <name>tekil::ui::payments::PaymentSource</name>
    <message>
        <source>%1, money held</source>
        <comment>a status</comment>
        <translation>%1, para blokede</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Payment</source>
        <translation>Ödeme</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>Oluşturma</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Idempotency key</source>
        <translation>Anahtar</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>Customer</source>
        <translation>Müşteri</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>Hesap</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Tür</translation>
    </message>
    <message>
        <source>Expires</source>
        <translation>Süre sonu</translation>
    </message>
    <message>
        <source>Refunded</source>
        <translation>İade edildi</translation>
    </message>
    <message>
        <source>Net paid</source>
        <translation>Net ödenen</translation>
    </message>
    <message>
        <source>Decline reason</source>
        <translation>Ret nedeni</translation>
    </message>
    <message>
        <source>Decline code</source>
        <translation>Ret kodu</translation>
    </message>
</context>
<context>
    <name>tekil::ui::payments::PaymentsPage</name>
    <message>
        <source>Payments</source>
        <translation>Ödemeler</translation>
    </message>
    <message>
        <source>newest first</source>
        <translation>yeniden eskiye</translation>
    </message>
    <message>
        <source>Every payment has a known outcome.</source>
        <translation>Tüm ödemelerin sonucu belli.</translation>
    </message>
    <message>
        <source>Clear filter</source>
        <translation>Filtreyi temizle</translation>
    </message>
    <message>
        <source>No payment matches %1.</source>
        <translation>%1 ile eşleşen ödeme yok.</translation>
    </message>
    <message>
        <source>%1 of %2%3 payments</source>
        <translation>%1 / %2%3 ödeme</translation>
    </message>
    <message numerus="yes">
        <source>%n payments</source>
        <translation>
            <numerusform>%n ödeme</numerusform>
        </translation>
    </message>
    <message>
        <source>Payments of %1</source>
        <comment>an amount, as it was typed</comment>
        <translation>%1 tutarındaki ödemeler</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>tutar</translation>
    </message>
    <message>
        <source>No payments yet.</source>
        <translation>Henüz ödeme yok.</translation>
    </message>
    <message>
        <source>Payments appear here when a merchant sends one.</source>
        <translation>İşyerlerinin gönderdiği ödemeler burada listelenir.</translation>
    </message>
    <message>
        <source>No Unknown payments.</source>
        <translation>Belirsiz ödeme yok.</translation>
    </message>
    <message>
        <source>Press Esc to clear the filter.</source>
        <translation>Filtreyi temizlemek için Esc&apos;ye basın.</translation>
    </message>
    <message>
        <source>%1 found</source>
        <translation>%1 sonuç</translation>
    </message>
    <message>
        <source>more than %1 found</source>
        <translation>%1 üzeri sonuç</translation>
    </message>
    <message>
        <source>%1 or more payments</source>
        <translation>En az %1 ödeme</translation>
    </message>
    <message>
        <source>idempotency key</source>
        <translation>idempotency anahtarı</translation>
    </message>
    <message numerus="yes">
        <source>%n refused requests</source>
        <translation>
            <numerusform>%n reddedilen istek</numerusform>
        </translation>
    </message>
    <message>
        <source>No authorization expires soon.</source>
        <translation>Süresi dolmak üzere olan provizyon yok.</translation>
    </message>
    <message>
        <source>One appears here a day before it expires, or halfway through a shorter hold.</source>
        <translation>Provizyon, süresi dolmadan bir gün önce, daha kısaysa sürenin yarısında burada görünür.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::payments::ReservationBlock</name>
    <message>
        <source>Reservation</source>
        <translation>Bloke</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>başlangıç %1</translation>
    </message>
    <message>
        <source>none</source>
        <translation>yok</translation>
    </message>
    <message>
        <source>until the outcome is known</source>
        <translation>sonuç belli olana kadar</translation>
    </message>
    <message>
        <source>finalized %1</source>
        <translation>kesinleşti %1</translation>
    </message>
    <message>
        <source>released %1</source>
        <translation>kaldırıldı %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::CaseDetail</name>
    <message>
        <source>was due %1</source>
        <comment>a day</comment>
        <translation>son gün geçti: %1</translation>
    </message>
    <message>
        <source>due %1</source>
        <comment>a day</comment>
        <translation>son gün %1</translation>
    </message>
    <message>
        <source>for %1</source>
        <comment>how long</comment>
        <translation>%1 süredir</translation>
    </message>
    <message>
        <source>Resolved</source>
        <translation>Sonuçlandı</translation>
    </message>
    <message>
        <source>Overdue</source>
        <translation>Gecikti</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Açık</translation>
    </message>
    <message>
        <source>Case %1</source>
        <translation>Vaka %1</translation>
    </message>
    <message>
        <source>invoice %1</source>
        <translation>fatura %1</translation>
    </message>
    <message>
        <source>%1, by %2</source>
        <comment>what was asked for, who</comment>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Open file</source>
        <translation>Dosyayı aç</translation>
    </message>
    <message>
        <source>Case not found.</source>
        <translation>Vaka bulunamadı.</translation>
    </message>
    <message>
        <source>A request is pending approval.</source>
        <translation>Onay bekleyen bir talep var.</translation>
    </message>
    <message>
        <source>Tekil</source>
        <translation>Tekil</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>No case selected.</source>
        <translation>Vaka seçilmedi.</translation>
    </message>
    <message>
        <source>Select one in the list.</source>
        <translation>Listeden seçin.</translation>
    </message>
    <message>
        <source>Provider reports</source>
        <translation>Sağlayıcı bildirimleri</translation>
    </message>
    <message>
        <source>Resolved automatically: later provider data, or the resolution of another case, explained it.</source>
        <translation>Otomatik çözüldü: sonradan gelen sağlayıcı verisi ya da başka bir vakanın çözümü bunu açıkladı.</translation>
    </message>
    <message>
        <source>Open approval</source>
        <translation>Onayı aç</translation>
    </message>
    <message>
        <source>Postings</source>
        <translation>Kayıtlar</translation>
    </message>
    <message>
        <source>Show account</source>
        <translation>Hesabı göster</translation>
    </message>
    <message>
        <source>withdrawal %1</source>
        <translation>para çekme %1</translation>
    </message>
    <message>
        <source>Resolve</source>
        <translation>Sonuçlandır</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ChoiceBox</name>
    <message>
        <source>Choose…</source>
        <translation>Seçin…</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ClearingDetail</name>
    <message>
        <source>This item is settled.</source>
        <translation>Bu kalem kapandı.</translation>
    </message>
    <message>
        <source>Select one in the list.</source>
        <translation>Listeden birini seçin.</translation>
    </message>
    <message>
        <source>Clearing account of %1</source>
        <translation>%1 takas hesabı</translation>
    </message>
    <message>
        <source>Balance</source>
        <translation>Bakiye</translation>
    </message>
    <message>
        <source>Open payment</source>
        <translation>Ödemeyi aç</translation>
    </message>
    <message>
        <source>Open payout</source>
        <translation>Hakedişi aç</translation>
    </message>
    <message>
        <source>Open file</source>
        <translation>Dosyayı aç</translation>
    </message>
    <message>
        <source>Open case</source>
        <translation>Vakayı aç</translation>
    </message>
    <message>
        <source>No item selected.</source>
        <translation>Kalem seçilmedi.</translation>
    </message>
    <message>
        <source>Open withdrawal</source>
        <translation>Para çekmeyi aç</translation>
    </message>
    <message>
        <source>End by journal entry…</source>
        <translation>Fişle kapat…</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ClearingPanel</name>
    <message>
        <source>No such items.</source>
        <translation>Bu türde kalem yok.</translation>
    </message>
    <message>
        <source>Show all items</source>
        <translation>Tüm kalemleri göster</translation>
    </message>
    <message>
        <source>No open items.</source>
        <translation>Açık kalem yok.</translation>
    </message>
    <message>
        <source>Every provider&apos;s clearing balance is zero.</source>
        <translation>Tüm sağlayıcıların takas bakiyesi sıfır.</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Tümü</translation>
    </message>
    <message>
        <source>Not reported</source>
        <translation>Raporlanmamış</translation>
    </message>
    <message>
        <source>Not received</source>
        <translation>Hesaba geçmemiş</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>Farklar</translation>
    </message>
    <message>
        <source>Clearing</source>
        <translation>Takas</translation>
    </message>
    <message>
        <source>Item</source>
        <translation>Kalem</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>Süre</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>Referans</translation>
    </message>
    <message>
        <source>Balance of all providers: %1</source>
        <translation>Tüm sağlayıcıların bakiyesi: %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::Comparison</name>
    <message>
        <source>Time</source>
        <translation>Zaman</translation>
    </message>
    <message>
        <source>Date</source>
        <translation>Tarih</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Order</source>
        <translation>Sipariş</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>Referans</translation>
    </message>
    <message>
        <source>Bank statement, line %1</source>
        <translation>Banka ekstresi, satır %1</translation>
    </message>
    <message>
        <source>%1, line %2</source>
        <translation>%1, satır %2</translation>
    </message>
    <message>
        <source>%1: %2 in Tekil, %3 in the file</source>
        <translation>%1: Tekil&apos;de %2, dosyada %3</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>eksik</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::CountLine</name>
    <message>
        <source>Read</source>
        <translation>Okunan</translation>
    </message>
    <message>
        <source>New</source>
        <translation>Yeni</translation>
    </message>
    <message>
        <source>Skipped</source>
        <translation>Atlanan</translation>
    </message>
    <message>
        <source>Rejected</source>
        <translation>Reddedilen</translation>
    </message>
    <message>
        <source>Duplicate</source>
        <translation>Mükerrer</translation>
    </message>
    <message>
        <source>Not imported</source>
        <translation>Aktarılmayan</translation>
    </message>
    <message>
        <source>%1 already imported from %2</source>
        <translation>%1 satır daha önce %2 ile aktarıldı</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::FileDetail</name>
    <message>
        <source>Lines</source>
        <translation>Satırlar</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Açık</translation>
    </message>
    <message>
        <source>Rejected</source>
        <translation>Reddedilen</translation>
    </message>
    <message>
        <source>Open payment</source>
        <translation>Ödemeyi aç</translation>
    </message>
    <message>
        <source>No open lines.</source>
        <translation>Açık satır yok.</translation>
    </message>
    <message>
        <source>All lines are reconciled.</source>
        <translation>Tüm satırlarda mutabakat sağlandı.</translation>
    </message>
    <message>
        <source>No lines were imported.</source>
        <translation>Hiçbir satır aktarılmadı.</translation>
    </message>
    <message>
        <source>No rejected rows.</source>
        <translation>Reddedilen satır yok.</translation>
    </message>
    <message>
        <source>File not found.</source>
        <translation>Dosya bulunamadı.</translation>
    </message>
    <message>
        <source>None of its lines were imported.</source>
        <translation>Hiçbir satırı işleme alınmadı.</translation>
    </message>
    <message>
        <source>Approval required.</source>
        <translation>Onay gerekiyor.</translation>
    </message>
    <message>
        <source>Pending approval.</source>
        <translation>Onay bekliyor.</translation>
    </message>
    <message>
        <source>Request approval to apply this file.</source>
        <translation>Dosyanın işlenmesi için onaya gönderin.</translation>
    </message>
    <message>
        <source>Effects on approval</source>
        <translation>Onaydan sonraki etkiler</translation>
    </message>
    <message>
        <source>File tabs</source>
        <translation>Dosya sekmeleri</translation>
    </message>
    <message>
        <source>Validation</source>
        <translation>Doğrulama</translation>
    </message>
    <message>
        <source>Request approval…</source>
        <translation>Onaya gönder…</translation>
    </message>
    <message>
        <source>No file selected.</source>
        <translation>Dosya seçilmedi.</translation>
    </message>
    <message>
        <source>Select one in the list, or import one with Ctrl+O.</source>
        <translation>Listeden seçin veya Ctrl+O ile içe aktarın.</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>Dışa aktar</translation>
    </message>
    <message>
        <source>Void…</source>
        <translation>İptal et…</translation>
    </message>
    <message>
        <source>Posting its fees: %1 of %2 lines.</source>
        <translation>Komisyonları deftere işleniyor: %2 satırın %1 tanesi.</translation>
    </message>
    <message>
        <source>Its payouts are posted after that.</source>
        <translation>Hakedişleri bundan sonra işlenir.</translation>
    </message>
    <message>
        <source>Confirm layout…</source>
        <translation>Düzeni teyit et…</translation>
    </message>
    <message>
        <source>Its layout is not confirmed.</source>
        <translation>Dosyanın düzeni teyit edilmedi.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::FilesPanel</name>
    <message>
        <source>Show all files</source>
        <translation>Tüm dosyaları göster</translation>
    </message>
    <message>
        <source>No settlement files have been imported.</source>
        <translation>Henüz mutabakat dosyası içe aktarılmadı.</translation>
    </message>
    <message>
        <source>Drop one here or press Ctrl+O.</source>
        <translation>Dosyayı buraya sürükleyin veya Ctrl+O&apos;ya basın.</translation>
    </message>
    <message>
        <source>Import a file…</source>
        <translation>Dosya içe aktar…</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Tümü</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Dosyalar</translation>
    </message>
    <message>
        <source>No files need attention.</source>
        <translation>İşlem bekleyen dosya yok.</translation>
    </message>
    <message>
        <source>All imported lines are reconciled.</source>
        <translation>Aktarılan tüm satırlarda mutabakat sağlandı.</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>İşlem bekleyen</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Dosya</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Date</source>
        <translation>Tarih</translation>
    </message>
    <message>
        <source>Matched</source>
        <translation>Eşleşen</translation>
    </message>
    <message>
        <source>Cases</source>
        <translation>Vaka</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Fark</translation>
    </message>
    <message>
        <source>Validation</source>
        <translation>Doğrulama</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>Süre</translation>
    </message>
    <message>
        <source>Imported by</source>
        <translation>İçe aktaran</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>Okunan</translation>
    </message>
    <message>
        <source>Lines</source>
        <translation>Satır sayısı</translation>
    </message>
    <message>
        <source>%1 of %2 lines</source>
        <translation>%1 / %2 satır</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>İçe aktar…</translation>
    </message>
    <message>
        <source>Profiles</source>
        <translation>Profiller</translation>
    </message>
    <message>
        <source>case %1</source>
        <translation>vaka %1</translation>
    </message>
    <message>
        <source>settlement file</source>
        <translation>mutabakat dosyası</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::FormatsPanel</name>
    <message>
        <source>Sheet</source>
        <translation>Sayfa</translation>
    </message>
    <message>
        <source>Header row</source>
        <translation>Başlık satırı</translation>
    </message>
    <message>
        <source>Decimal mark</source>
        <translation>Ondalık ayırıcı</translation>
    </message>
    <message>
        <source>Date order</source>
        <translation>Tarih sırası</translation>
    </message>
    <message>
        <source>Sign of amounts</source>
        <translation>Tutarların işareti</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>Para birimi</translation>
    </message>
    <message>
        <source>Time zone</source>
        <translation>Saat dilimi</translation>
    </message>
    <message>
        <source>Kind of file</source>
        <translation>Dosya türü</translation>
    </message>
    <message>
        <source>From its column</source>
        <translation>Sütundan alınır</translation>
    </message>
    <message>
        <source>Sign of fees</source>
        <translation>Komisyonun işareti</translation>
    </message>
    <message>
        <source>Not a workbook</source>
        <translation>Çalışma kitabı değil</translation>
    </message>
    <message>
        <source>Amount less net amount</source>
        <translation>Tutar ile net tutar farkı</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ImportPanel</name>
    <message>
        <source>First lines of the file</source>
        <translation>Dosyanın ilk satırları</translation>
    </message>
    <message>
        <source>Lines</source>
        <translation>Satırlar</translation>
    </message>
    <message>
        <source>Rejected</source>
        <translation>Reddedilen</translation>
    </message>
    <message numerus="yes">
        <source>Import %n lines</source>
        <translation>
            <numerusform>%n satırı içe aktar</numerusform>
        </translation>
    </message>
    <message>
        <source>Next file</source>
        <translation>Sonraki dosya</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Kapat</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Profile</source>
        <translation>Profil</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Durdur</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>İçe aktarma</translation>
    </message>
    <message>
        <source>Sheet</source>
        <translation>Sayfa</translation>
    </message>
    <message>
        <source>Map columns…</source>
        <translation>Sütunları eşle…</translation>
    </message>
    <message>
        <source>Rejected rows</source>
        <translation>Reddedilen satırlar</translation>
    </message>
    <message>
        <source>No rejected rows.</source>
        <translation>Reddedilen satır yok.</translation>
    </message>
    <message>
        <source>No lines could be read.</source>
        <translation>Hiçbir satır okunamadı.</translation>
    </message>
    <message>
        <source>Reading the file</source>
        <translation>Dosya okunuyor</translation>
    </message>
    <message>
        <source>Uploading: %1 of %2</source>
        <translation>Yükleniyor: %1 / %2</translation>
    </message>
    <message>
        <source>Verifying the SHA-256 checksum</source>
        <translation>SHA-256 özeti doğrulanıyor</translation>
    </message>
    <message>
        <source>Not connected. The upload resumes when the connection returns</source>
        <translation>Bağlantı yok. Bağlantı kurulunca yükleme devam eder</translation>
    </message>
    <message>
        <source>Cannot read %1.</source>
        <translation>%1 okunamıyor.</translation>
    </message>
    <message>
        <source>The upload failed.</source>
        <translation>Yükleme başarısız oldu.</translation>
    </message>
    <message>
        <source>Already imported on %1 by %2. Nothing was changed.</source>
        <comment>a day, a person</comment>
        <translation>Daha önce içe aktarılmış (%1, %2). Değişiklik yapılmadı.</translation>
    </message>
    <message>
        <source>The same content was imported as %1 for %2.</source>
        <comment>a file&apos;s name, a provider</comment>
        <translation>Aynı içerik %2 için %1 adıyla aktarılmış.</translation>
    </message>
    <message>
        <source>Import cancelled. Nothing was changed.</source>
        <translation>Aktarım iptal edildi. Değişiklik yapılmadı.</translation>
    </message>
    <message>
        <source>Select the provider of this file.</source>
        <translation>Bu dosyanın sağlayıcısını seçin.</translation>
    </message>
    <message>
        <source>Select the sheet to import.</source>
        <translation>İçe aktarılacak sayfayı seçin.</translation>
    </message>
    <message>
        <source>Select the profile of this file.</source>
        <translation>Bu dosyanın profilini seçin.</translation>
    </message>
    <message>
        <source>The preview failed.</source>
        <translation>Önizleme oluşturulamadı.</translation>
    </message>
    <message>
        <source>The file cannot be imported with these settings.</source>
        <translation>Dosya bu ayarlarla içe aktarılamıyor.</translation>
    </message>
    <message>
        <source>This file has already been imported. Nothing was changed.</source>
        <translation>Bu dosya daha önce içe aktarılmış. Değişiklik yapılmadı.</translation>
    </message>
    <message>
        <source>The file failed validation. None of its lines would be imported.</source>
        <translation>Dosya doğrulamadan geçmedi. Hiçbir satırı işleme alınmaz.</translation>
    </message>
    <message>
        <source>The import failed. Nothing was changed.</source>
        <translation>İçe aktarma başarısız oldu. Değişiklik yapılmadı.</translation>
    </message>
    <message>
        <source>The file was not imported.</source>
        <translation>Dosya içe aktarılmadı.</translation>
    </message>
    <message>
        <source>Imported. Approval is required to apply the results.</source>
        <translation>İçe aktarıldı. Sonuçların işlenmesi için onay gerekiyor.</translation>
    </message>
    <message>
        <source>Request approval from another finance operator.</source>
        <translation>Başka bir finans operatörünün onayına gönderin.</translation>
    </message>
    <message>
        <source>Imported. No approval is required.</source>
        <translation>İçe aktarıldı. Onay gerekmiyor.</translation>
    </message>
    <message numerus="yes">
        <source>%n more files queued</source>
        <translation>
            <numerusform>Sırada %n dosya daha var</numerusform>
        </translation>
    </message>
    <message>
        <source>Submitting the file</source>
        <translation>Dosya sıraya alınıyor</translation>
    </message>
    <message>
        <source>Cancel import</source>
        <translation>Vazgeç</translation>
    </message>
    <message>
        <source>Map the file&apos;s columns, or select another provider or profile and preview again.</source>
        <translation>Sütunları eşleyin ya da başka bir sağlayıcı veya profil seçip yeniden önizleyin.</translation>
    </message>
    <message>
        <source>Select another provider or profile and preview again.</source>
        <translation>Başka bir sağlayıcı veya profil seçip yeniden önizleyin.</translation>
    </message>
    <message>
        <source>Not connected. Actions are unavailable.</source>
        <translation>Bağlantı yok. Şu anda işlem yapılamaz.</translation>
    </message>
    <message>
        <source>No import in progress</source>
        <translation>Süren aktarım yok</translation>
    </message>
    <message>
        <source>Processing %1</source>
        <comment>a file</comment>
        <translation>%1 işleniyor</translation>
    </message>
    <message>
        <source>%1 previewed, not imported</source>
        <comment>a file</comment>
        <translation>%1 önizlendi, içe aktarılmadı</translation>
    </message>
    <message>
        <source>Preview again</source>
        <translation>Yeniden önizle</translation>
    </message>
    <message>
        <source>Auto-detect</source>
        <translation>Otomatik algıla</translation>
    </message>
    <message>
        <source>Row filter</source>
        <translation>Satır filtresi</translation>
    </message>
    <message>
        <source>Request approval…</source>
        <translation>Onaya gönder…</translation>
    </message>
    <message>
        <source>Show file</source>
        <translation>Dosyayı göster</translation>
    </message>
    <message>
        <source>Folders cannot be imported. Drop files instead.</source>
        <translation>Klasör içe aktarılamaz. Dosyaları sürükleyin.</translation>
    </message>
    <message numerus="yes">
        <source>Drop to import %n files</source>
        <translation>
            <numerusform>%n dosyayı içe aktarmak için bırakın</numerusform>
        </translation>
    </message>
    <message>
        <source>Import settlement files</source>
        <translation>Mutabakat dosyalarını içe aktar</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>Önizle</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::MappingDialog</name>
    <message>
        <source>Profile name</source>
        <translation>Profil adı</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Yeniden dene</translation>
    </message>
    <message>
        <source>Map columns</source>
        <translation>Sütunları eşle</translation>
    </message>
    <message>
        <source>for example: acme-bank-pos</source>
        <translation>örneğin: ornek-bank-pos</translation>
    </message>
    <message>
        <source>Save profile</source>
        <translation>Profili kaydet</translation>
    </message>
    <message>
        <source>Reading the file…</source>
        <translation>Dosya okunuyor…</translation>
    </message>
    <message>
        <source>The file cannot be shown as a table.</source>
        <translation>Dosya tablo olarak gösterilemiyor.</translation>
    </message>
    <message>
        <source>%1 · starting from the profile %2</source>
        <translation>%1 · %2 profili temel alındı</translation>
    </message>
    <message>
        <source>Open choices: %1. The totals appear when none is left.</source>
        <translation>Bekleyen seçim: %1. Hepsi yapılınca toplamlar gösterilir.</translation>
    </message>
    <message>
        <source>Calculating the totals…</source>
        <translation>Toplamlar hesaplanıyor…</translation>
    </message>
    <message>
        <source>The whole file is read.</source>
        <translation>Dosyanın tamamı okunuyor.</translation>
    </message>
    <message>
        <source>Will be saved as version %1. Enter another name to keep this profile unchanged.</source>
        <translation>Sürüm %1 olarak kaydedilecek. Bu profilin değişmemesi için başka bir ad girin.</translation>
    </message>
    <message>
        <source>Enter a name of lower-case letters a-z, digits and hyphens.</source>
        <translation>Küçük harf (a-z), rakam ve kısa çizgiden oluşan bir ad girin.</translation>
    </message>
    <message>
        <source>This profile has a newer version. Enter another name, or map the file again.</source>
        <translation>Bu profilin daha yeni bir sürümü var. Başka bir ad girin ya da dosyayı yeniden eşleyin.</translation>
    </message>
    <message>
        <source>Another profile has this name. Enter a different one.</source>
        <translation>Bu adla başka bir profil var. Farklı bir ad girin.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::MappingGrid</name>
    <message>
        <source>First rows of the file</source>
        <translation>Dosyanın ilk satırları</translation>
    </message>
    <message>
        <source>Role of column %1</source>
        <translation>%1 sütununun rolü</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::MatchDialog</name>
    <message>
        <source>Match to a payment</source>
        <translation>Ödemeyle eşleştir</translation>
    </message>
    <message>
        <source>Match to a deposit</source>
        <translation>Hesaba girişle eşleştir</translation>
    </message>
    <message>
        <source>Matching deposits</source>
        <translation>Uygun hesap girişleri</translation>
    </message>
    <message>
        <source>Matching payments</source>
        <translation>Uygun ödemeler</translation>
    </message>
    <message>
        <source>Search deposits</source>
        <translation>Hesap girişi ara</translation>
    </message>
    <message>
        <source>Search payments</source>
        <translation>Ödeme ara</translation>
    </message>
    <message>
        <source>Select the bank deposit for this %1 payout.</source>
        <comment>a provider</comment>
        <translation>Bu %1 hakedişine ait hesap girişini seçin.</translation>
    </message>
    <message>
        <source>Select the payment for the %1 charge at %2.</source>
        <comment>an amount, a provider</comment>
        <translation>%1 tutarlı %2 tahsilatının ait olduğu ödemeyi seçin.</translation>
    </message>
    <message>
        <source>Part of the bank reference</source>
        <translation>Banka referansının bir kısmı</translation>
    </message>
    <message>
        <source>Invoice or payment ID</source>
        <translation>Fatura no veya ödeme kimliği</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>Devam</translation>
    </message>
    <message>
        <source>Could not load the candidates.</source>
        <translation>Adaylar yüklenemedi.</translation>
    </message>
    <message>
        <source>No results for %1.</source>
        <translation>%1 için sonuç bulunamadı.</translation>
    </message>
    <message>
        <source>All deposits are already matched to payouts.</source>
        <translation>Tüm hesap girişleri hakedişlerle eşleşmiş.</translation>
    </message>
    <message>
        <source>No Unknown payment has this amount.</source>
        <translation>Bu tutarda belirsiz ödeme yok.</translation>
    </message>
    <message>
        <source>Enter the payment&apos;s invoice number.</source>
        <translation>Ödemenin fatura numarasını girin.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::PayoutDetail</name>
    <message>
        <source>Its file was withdrawn.</source>
        <translation>Dosyası geri çekildi.</translation>
    </message>
    <message>
        <source>Written off</source>
        <translation>Zarar yazılan</translation>
    </message>
    <message>
        <source>Expected by</source>
        <translation>Beklenen tarih</translation>
    </message>
    <message>
        <source>Merchant no.</source>
        <translation>İşyeri no</translation>
    </message>
    <message>
        <source>Card scheme</source>
        <translation>Kart şeması</translation>
    </message>
    <message>
        <source>Open case</source>
        <translation>Vakayı aç</translation>
    </message>
    <message>
        <source>Open file</source>
        <translation>Dosyayı aç</translation>
    </message>
    <message>
        <source>This payout no longer exists.</source>
        <translation>Bu hakediş artık mevcut değil.</translation>
    </message>
    <message>
        <source>Payout from %1</source>
        <translation>%1 hakedişi</translation>
    </message>
    <message>
        <source>Received</source>
        <translation>Hesaba geçen</translation>
    </message>
    <message>
        <source>Source file</source>
        <translation>Kaynak dosya</translation>
    </message>
    <message>
        <source>Bank deposits</source>
        <translation>Hesap girişleri</translation>
    </message>
    <message>
        <source>A request to unmatch is pending approval.</source>
        <translation>Eşleştirmeyi kaldırma talebi onay bekliyor.</translation>
    </message>
    <message>
        <source>Find it on the Approvals page.</source>
        <translation>Talebi Onaylar sayfasından izleyebilirsiniz.</translation>
    </message>
    <message>
        <source>Unmatch…</source>
        <translation>Eşleştirmeyi kaldır…</translation>
    </message>
    <message>
        <source>No payout selected.</source>
        <translation>Hakediş seçilmedi.</translation>
    </message>
    <message>
        <source>Select one in the list.</source>
        <translation>Listeden seçin.</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>A bank deposit probably is this payout: %1.</source>
        <translation>Bir hesap girişi büyük olasılıkla bu hakediş: %1.</translation>
    </message>
    <message>
        <source>Compare with the deposit</source>
        <translation>Hesap girişiyle karşılaştır</translation>
    </message>
    <message>
        <source>Import a statement…</source>
        <translation>Ekstre içe aktar…</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::PayoutsPanel</name>
    <message>
        <source>Payouts</source>
        <translation>Hakedişler</translation>
    </message>
    <message>
        <source>Show all payouts</source>
        <translation>Tüm hakedişleri göster</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Tümü</translation>
    </message>
    <message>
        <source>No late, underpaid or overpaid payouts.</source>
        <translation>Geciken, eksik veya fazla ödenen hakediş yok.</translation>
    </message>
    <message>
        <source>No payouts are expected.</source>
        <translation>Beklenen hakediş yok.</translation>
    </message>
    <message>
        <source>No payouts yet.</source>
        <translation>Henüz hakediş yok.</translation>
    </message>
    <message>
        <source>Payouts come from settlement files and are matched to bank statements.</source>
        <translation>Hakedişler mutabakat dosyalarından alınır ve banka ekstreleriyle eşleştirilir.</translation>
    </message>
    <message>
        <source>Not received</source>
        <translation>Beklenen</translation>
    </message>
    <message>
        <source>Late or mismatched</source>
        <translation>Geciken veya farklı</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Date</source>
        <translation>Tarih</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Received</source>
        <translation>Hesaba geçen</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>Referans</translation>
    </message>
    <message>
        <source>Merchant no.</source>
        <translation>İşyeri no</translation>
    </message>
    <message>
        <source>Source file</source>
        <translation>Kaynak dosya</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::PreviewPane</name>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Effects on approval</source>
        <translation>Onaydan sonraki etkiler</translation>
    </message>
    <message>
        <source>Expected effects</source>
        <translation>Beklenen etkiler</translation>
    </message>
    <message>
        <source>No preview yet.</source>
        <translation>Henüz önizleme yok.</translation>
    </message>
    <message>
        <source>The validation results appear here after an engine reads the file.</source>
        <translation>Dosya okunduktan sonra doğrulama sonuçları burada gösterilir.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ProfileDetail</name>
    <message>
        <source>version %1, %2 by %3</source>
        <translation>sürüm %1, %2, %3</translation>
    </message>
    <message>
        <source>Profile definition</source>
        <translation>Profil tanımı</translation>
    </message>
    <message>
        <source>No profile selected.</source>
        <translation>Profil seçilmedi.</translation>
    </message>
    <message>
        <source>Select one in the list.</source>
        <translation>Listeden seçin.</translation>
    </message>
    <message>
        <source>included with Tekil</source>
        <translation>Tekil ile birlikte gelir</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ProfileDialog</name>
    <message>
        <source>New profile</source>
        <translation>Yeni profil</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Ad</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Kapat</translation>
    </message>
    <message>
        <source>Saving…</source>
        <translation>Kaydediliyor…</translation>
    </message>
    <message>
        <source>Edit profile %1</source>
        <translation>%1 profilini düzenle</translation>
    </message>
    <message>
        <source>Based on %1.</source>
        <translation>%1 profili temel alındı.</translation>
    </message>
    <message>
        <source>Files imported with earlier versions do not change.</source>
        <translation>Önceki sürümlerle aktarılan dosyalar değişmez.</translation>
    </message>
    <message>
        <source>Profile definition (TOML)</source>
        <translation>Profil tanımı (TOML)</translation>
    </message>
    <message>
        <source>Save and validate</source>
        <translation>Kaydet ve doğrula</translation>
    </message>
    <message>
        <source>Enter a name using a-z, 0-9 and -.</source>
        <translation>a-z, 0-9 ve - karakterleriyle bir ad girin.</translation>
    </message>
    <message>
        <source>Saved. Validating…</source>
        <translation>Kaydedildi. Doğrulanıyor…</translation>
    </message>
    <message>
        <source>Saved. It will be validated when an engine with the reconcile role is running.</source>
        <translation>Kaydedildi. reconcile rolünde bir motor çalışınca doğrulanacak.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ProfilesPanel</name>
    <message>
        <source>Profiles</source>
        <translation>Profiller</translation>
    </message>
    <message>
        <source>Select a profile.</source>
        <translation>Bir profil seçin.</translation>
    </message>
    <message>
        <source>No profiles yet.</source>
        <translation>Henüz profil yok.</translation>
    </message>
    <message>
        <source>The built-in profiles appear when an engine with the reconcile role starts.</source>
        <translation>Hazır profiller, reconcile rolünde bir motor başlatılınca listelenir.</translation>
    </message>
    <message>
        <source>Not connected. Actions are unavailable.</source>
        <translation>Bağlantı yok. Şu anda işlem yapılamaz.</translation>
    </message>
    <message>
        <source>Built-in profiles cannot be edited. Duplicate it first.</source>
        <translation>Hazır profiller düzenlenemez. Önce kopyasını oluşturun.</translation>
    </message>
    <message>
        <source>Edit…</source>
        <translation>Düzenle…</translation>
    </message>
    <message>
        <source>Duplicate…</source>
        <translation>Kopyala…</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ProofBlock</name>
    <message>
        <source>Notes</source>
        <translation>Notlar</translation>
    </message>
    <message>
        <source>Declared</source>
        <translation>Beyan edilen</translation>
    </message>
    <message>
        <source>Calculated</source>
        <translation>Hesaplanan</translation>
    </message>
    <message>
        <source>Matched lines</source>
        <translation>Eşleşen satırlar</translation>
    </message>
    <message>
        <source>Totals</source>
        <translation>Toplamlar</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::SuggestionPanel</name>
    <message>
        <source>This suggestion no longer exists.</source>
        <translation>Bu öneri artık yok.</translation>
    </message>
    <message>
        <source>No suggestion selected.</source>
        <translation>Öneri seçilmedi.</translation>
    </message>
    <message>
        <source>Select one in the list.</source>
        <translation>Listeden seçin.</translation>
    </message>
    <message>
        <source>for %1</source>
        <comment>how long</comment>
        <translation>%1 süredir</translation>
    </message>
    <message>
        <source>customer %1</source>
        <translation>müşteri %1</translation>
    </message>
    <message>
        <source>Suggested</source>
        <translation>Önerildi</translation>
    </message>
    <message>
        <source>Deposit for %1</source>
        <translation>%1 için hesap girişi</translation>
    </message>
    <message>
        <source>A request is pending approval.</source>
        <translation>Onay bekleyen bir talep var.</translation>
    </message>
    <message>
        <source>This match was approved.</source>
        <translation>Bu eşleşme onaylandı.</translation>
    </message>
    <message>
        <source>This match was rejected.</source>
        <translation>Bu eşleşme reddedildi.</translation>
    </message>
    <message>
        <source>This suggestion no longer applies.</source>
        <translation>Bu öneri artık geçerli değil.</translation>
    </message>
    <message>
        <source>A bank deposit probably is this payout.</source>
        <translation>Bir hesap girişi büyük olasılıkla bu hakediş.</translation>
    </message>
    <message>
        <source>Other payouts add up to the same amount.</source>
        <translation>Başka hakedişlerin toplamı da aynı tutarı veriyor.</translation>
    </message>
    <message>
        <source>It does not name the payout. No other payout is suggested.</source>
        <translation>Giriş hakedişi belirtmiyor. Başka hakediş önerilmiyor.</translation>
    </message>
    <message>
        <source>A settlement line probably is this charge.</source>
        <translation>Bir mutabakat satırı büyük olasılıkla bu tahsilat.</translation>
    </message>
    <message>
        <source>Other payments fit it too. Check with the provider first.</source>
        <translation>Başka ödemeler de uyuyor. Önce sağlayıcıya sorun.</translation>
    </message>
    <message>
        <source>It does not name the payment. No other payment is suggested.</source>
        <translation>Satır ödemeyi belirtmiyor. Başka ödeme önerilmiyor.</translation>
    </message>
    <message>
        <source>%1 imported</source>
        <translation>%1 içe aktarıldı</translation>
    </message>
    <message>
        <source>Note from %1: %2</source>
        <translation>%1 notu: %2</translation>
    </message>
    <message>
        <source>Hidden for your role.</source>
        <translation>Görüntüleme yetkiniz yok.</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Geçmiş</translation>
    </message>
    <message>
        <source>Open the payout</source>
        <translation>Hakedişi aç</translation>
    </message>
    <message>
        <source>Open the full record</source>
        <translation>Kaydın tamamını aç</translation>
    </message>
    <message>
        <source>Request match, %1</source>
        <translation>Eşleştirme iste, %1</translation>
    </message>
    <message>
        <source>Not this deposit</source>
        <translation>Bu giriş değil</translation>
    </message>
    <message>
        <source>Not this charge</source>
        <translation>Bu tahsilat değil</translation>
    </message>
    <message>
        <source>Open case</source>
        <translation>Vakayı aç</translation>
    </message>
    <message>
        <source>Open file</source>
        <translation>Dosyayı aç</translation>
    </message>
    <message>
        <source>Reject match</source>
        <translation>Eşleştirmeyi reddet</translation>
    </message>
    <message>
        <source>This match will not be suggested again.</source>
        <translation>Bu eşleştirme bir daha önerilmez.</translation>
    </message>
    <message>
        <source>Reject</source>
        <translation>Reddet</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::SuspenseFields</name>
    <message>
        <source>Move to</source>
        <translation>Aktarılacak yer</translation>
    </message>
    <message>
        <source>An account</source>
        <translation>Bir hesap</translation>
    </message>
    <message>
        <source>Losses</source>
        <translation>Zararlar</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>Hesap</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ValuesPanel</name>
    <message>
        <source>Totals and other rows</source>
        <translation>Toplamlar ve diğer satırlar</translation>
    </message>
    <message>
        <source>Rows above the header</source>
        <translation>Başlığın üstündeki satırlar</translation>
    </message>
    <message>
        <source>The values of a status, type or debit/credit column are mapped here.</source>
        <translation>Durum, işlem türü ve borç/alacak sütunlarının değerleri burada eşlenir.</translation>
    </message>
    <message>
        <source>Values of “%1”</source>
        <translation>“%1” değerleri</translation>
    </message>
    <message>
        <source>Choose a meaning.</source>
        <translation>Bir anlam seçin.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::record::RecordPage</name>
    <message>
        <source>Record</source>
        <translation>Kayıt</translation>
    </message>
</context>
<context>
    <name>tekil::ui::recovery::HandOverDialog</name>
    <message>
        <source>Reassign</source>
        <translation>Başkasına ata</translation>
    </message>
    <message>
        <source>New assignee</source>
        <translation>Yeni sorumlu</translation>
    </message>
    <message>
        <source>Could not load the operators.</source>
        <translation>Operatörler yüklenemedi.</translation>
    </message>
    <message>
        <source>No other operator can be assigned.</source>
        <translation>Atanabilecek başka operatör yok.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::recovery::NoteDialog</name>
    <message>
        <source>Add note</source>
        <translation>Not ekle</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Not</translation>
    </message>
    <message>
        <source>Enter a note.</source>
        <translation>Not girin.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::recovery::WorkPage</name>
    <message>
        <source>Assigned to me</source>
        <translation>Bana atanan</translation>
    </message>
    <message>
        <source>Unassigned</source>
        <translation>Atanmadı</translation>
    </message>
    <message>
        <source>Created today</source>
        <translation>Bugün oluşturulanlar</translation>
    </message>
    <message>
        <source>Created before today</source>
        <translation>Bugünden önce oluşturulanlar</translation>
    </message>
    <message>
        <source>Older than a week</source>
        <translation>Bir haftadan eski olanlar</translation>
    </message>
    <message>
        <source>Select at most %1 items.</source>
        <translation>En fazla %1 iş seçin.</translation>
    </message>
    <message>
        <source>The selected items are no longer listed.</source>
        <translation>Seçili işler artık listede yok.</translation>
    </message>
    <message>
        <source>Select one or more items.</source>
        <translation>Bir veya daha çok iş seçin.</translation>
    </message>
    <message numerus="yes">
        <source>%n selected</source>
        <translation>
            <numerusform>%n seçili</numerusform>
        </translation>
    </message>
    <message>
        <source>Unassign</source>
        <translation>Atamayı kaldır</translation>
    </message>
    <message>
        <source>Assign to me</source>
        <translation>Üzerime al</translation>
    </message>
    <message>
        <source>Add note…</source>
        <translation>Not ekle…</translation>
    </message>
    <message>
        <source>Reassign…</source>
        <translation>Başkasına ata…</translation>
    </message>
    <message numerus="yes">
        <source>%n items</source>
        <translation>
            <numerusform>%n iş</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::reports::ReportForm</name>
    <message>
        <source>Period</source>
        <translation>Dönem</translation>
    </message>
    <message>
        <source>Provider or merchant</source>
        <translation>Sağlayıcı veya işyeri</translation>
    </message>
    <message>
        <source>There is no provider or merchant yet.</source>
        <translation>Henüz sağlayıcı veya işyeri yok.</translation>
    </message>
    <message>
        <source>Choose a period of 1 to 366 days.</source>
        <translation>1 ile 366 gün arasında bir dönem seçin.</translation>
    </message>
    <message>
        <source>%1 (provider)</source>
        <translation>%1 (sağlayıcı)</translation>
    </message>
    <message>
        <source>%1 (merchant)</source>
        <translation>%1 (işyeri)</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>Hesap</translation>
    </message>
    <message>
        <source>Choose an account from the list.</source>
        <translation>Listeden bir hesap seçin.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reports::ReportPreview</name>
    <message>
        <source>Loading…</source>
        <translation>Yükleniyor…</translation>
    </message>
    <message>
        <source>Could not load the report.</source>
        <translation>Rapor yüklenemedi.</translation>
    </message>
    <message>
        <source>Nothing to report for these dates.</source>
        <translation>Bu tarihlerde kayıt yok.</translation>
    </message>
    <message>
        <source>The preview shows the first %1 rows.</source>
        <translation>Önizlemede ilk %1 satır gösteriliyor.</translation>
    </message>
    <message>
        <source>Export the report to get all rows and the totals.</source>
        <translation>Tüm satırlar ve toplamlar için raporu dışa aktarın.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::reports::ReportsPage</name>
    <message>
        <source>Rows: %1</source>
        <translation>Satır sayısı: %1</translation>
    </message>
    <message>
        <source>Loading the report</source>
        <translation>Rapor yükleniyor</translation>
    </message>
    <message>
        <source>Report</source>
        <translation>Rapor</translation>
    </message>
    <message>
        <source>Export CSV</source>
        <translation>CSV&apos;ye aktar</translation>
    </message>
    <message>
        <source>Export PDF</source>
        <translation>PDF&apos;ye aktar</translation>
    </message>
    <message>
        <source>Reports</source>
        <translation>Raporlar</translation>
    </message>
    <message>
        <source>Export entries</source>
        <translation>Hareketleri aktar</translation>
    </message>
    <message>
        <source>The opening balance is the sum of all earlier entries. Choose an earlier period to see them.</source>
        <translation>Açılış bakiyesi, önceki tüm hareketlerin toplamıdır. Bunları görmek için daha önceki bir dönem seçin.</translation>
    </message>
    <message>
        <source>Select a figure to see its entries.</source>
        <translation>Hareketlerini görmek için bir kalem seçin.</translation>
    </message>
    <message>
        <source>Payments from accounts are only in the merchants&apos; reports.</source>
        <translation>Hesaptan yapılan ödemeler yalnızca işyeri raporlarında yer alır.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::setup::PartySummary</name>
    <message>
        <source>Responding</source>
        <translation>Yanıt veriyor</translation>
    </message>
    <message>
        <source>No engine has called it recently</source>
        <translation>Yakın zamanda hiçbir motor çağırmadı</translation>
    </message>
    <message>
        <source>Disabled</source>
        <translation>Devre dışı</translation>
    </message>
    <message>
        <source>Rejects authentication</source>
        <translation>Kimlik doğrulamayı reddediyor</translation>
    </message>
    <message>
        <source>Limiting requests</source>
        <translation>İstekleri sınırlıyor</translation>
    </message>
    <message>
        <source>Not responding</source>
        <translation>Yanıt vermiyor</translation>
    </message>
    <message>
        <source>Passed</source>
        <translation>Başarılı</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Başarısız</translation>
    </message>
    <message>
        <source>Interrupted</source>
        <translation>Yarıda kesildi</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>Şu an</translation>
    </message>
    <message>
        <source>Usual response time</source>
        <translation>Olağan yanıt süresi</translation>
    </message>
    <message>
        <source>Payments in 24 hours</source>
        <translation>24 saatte ödeme</translation>
    </message>
    <message>
        <source>Completed in 24 hours</source>
        <translation>24 saatte tamamlanan</translation>
    </message>
    <message>
        <source>Failed in 24 hours</source>
        <translation>24 saatte başarısız</translation>
    </message>
    <message>
        <source>Health</source>
        <translation>Sağlık</translation>
    </message>
    <message>
        <source>Open work</source>
        <translation>Açık işler</translation>
    </message>
    <message>
        <source>Inbox items: %1</source>
        <translation>İş kutusu kayıtları: %1</translation>
    </message>
    <message>
        <source>Unknown payments, refunds and withdrawals: %1</source>
        <translation>Belirsiz ödeme, iade ve para çekmeler: %1</translation>
    </message>
    <message>
        <source>Webhook</source>
        <translation>Webhook</translation>
    </message>
    <message>
        <source>No webhook. Add one to notify this merchant of its payments and refunds.</source>
        <translation>Webhook yok. Bu işyerine ödeme ve iadelerini bildirmek için bir tane ekleyin.</translation>
    </message>
    <message>
        <source>Undelivered, still retried: %1</source>
        <translation>İletilmedi, yeniden deneniyor: %1</translation>
    </message>
    <message>
        <source>Undelivered and parked: %1</source>
        <translation>İletilmedi ve askıda: %1</translation>
    </message>
    <message>
        <source>%1, imported %2</source>
        <comment>a file, a day</comment>
        <translation>%1, içe aktarma: %2</translation>
    </message>
    <message>
        <source>%1, voided</source>
        <comment>a file</comment>
        <translation>%1, iptal edildi</translation>
    </message>
    <message>
        <source>%1, not imported</source>
        <comment>a file</comment>
        <translation>%1, içe aktarılmadı</translation>
    </message>
    <message>
        <source>Latest settlement files</source>
        <translation>Son mutabakat dosyaları</translation>
    </message>
    <message>
        <source>No files yet.</source>
        <translation>Henüz dosya yok.</translation>
    </message>
    <message>
        <source>Certification</source>
        <translation>Sertifikasyon</translation>
    </message>
    <message>
        <source>Never certified. With a test account, run: %1</source>
        <comment>a command</comment>
        <translation>Hiç sertifikalandırılmadı. Test hesabıyla şunu çalıştırın: %1</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Sonuç</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zaman</translation>
    </message>
    <message>
        <source>Checks</source>
        <translation>Denetimler</translation>
    </message>
    <message>
        <source>%1 passed, %2 failed, %3 not checked</source>
        <translation>%1 başarılı, %2 başarısız, %3 denetlenmedi</translation>
    </message>
    <message>
        <source>Failed checks</source>
        <translation>Başarısız denetimler</translation>
    </message>
    <message>
        <source>To certify it again, run: %1</source>
        <comment>a command</comment>
        <translation>Yeniden sertifikalandırmak için şunu çalıştırın: %1</translation>
    </message>
</context>
<context>
    <name>tekil::ui::setup::SetupDetail</name>
    <message>
        <source>Nothing selected.</source>
        <translation>Kayıt seçilmedi.</translation>
    </message>
    <message>
        <source>Select a row to see its settings.</source>
        <translation>Ayarlarını görmek için bir satır seçin.</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>Kimlik</translation>
    </message>
    <message>
        <source>A request is pending approval.</source>
        <translation>Onay bekleyen bir talep var.</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Ayarlar</translation>
    </message>
    <message>
        <source>More</source>
        <translation>Diğer</translation>
    </message>
</context>
<context>
    <name>tekil::ui::setup::SetupDialog</name>
    <message>
        <source>Takes effect after a finance operator other than you approves it.</source>
        <translation>Sizin dışınızda bir finans operatörü onaylayınca geçerli olur.</translation>
    </message>
    <message>
        <source>Takes effect immediately.</source>
        <translation>Hemen geçerli olur.</translation>
    </message>
    <message>
        <source>Request approval</source>
        <translation>Onaya gönder</translation>
    </message>
    <message>
        <source>Current: %1</source>
        <translation>Mevcut: %1</translation>
    </message>
    <message>
        <source>In whole units of the currency.</source>
        <translation>Kuruşsuz tutar olarak girin.</translation>
    </message>
    <message>
        <source>Unit: %1.</source>
        <translation>Birim: %1.</translation>
    </message>
    <message>
        <source>In hours.</source>
        <translation>Saat olarak girin.</translation>
    </message>
    <message>
        <source>In seconds.</source>
        <translation>Saniye olarak girin.</translation>
    </message>
    <message>
        <source>Leave empty for no limit.</source>
        <translation>Limit istemiyorsanız boş bırakın.</translation>
    </message>
    <message>
        <source>Could not load the choices.</source>
        <translation>Seçenekler yüklenemedi.</translation>
    </message>
    <message>
        <source>Close this form and open it again.</source>
        <translation>Formu kapatıp yeniden açın.</translation>
    </message>
    <message>
        <source>Approval requested</source>
        <translation>Onaya gönderildi</translation>
    </message>
    <message>
        <source>Copy this now: it cannot be shown again. It starts to work when the request is approved.</source>
        <translation>Şimdi kopyalayın; tekrar gösterilemez. Talep onaylanınca geçerli olur.</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Tamam</translation>
    </message>
    <message>
        <source>Another change of this record is waiting for approval.</source>
        <translation>Bu kayıt için onay bekleyen başka bir değişiklik var.</translation>
    </message>
    <message>
        <source>It must first be approved, rejected or withdrawn on the Approvals page.</source>
        <translation>Önce o talep Onaylar sayfasında onaylanmalı, reddedilmeli veya geri çekilmelidir.</translation>
    </message>
    <message>
        <source>The secrets of the earlier request were discarded.</source>
        <translation>Önceki talebin gizli bilgileri silindi.</translation>
    </message>
    <message>
        <source>Enter the new secret, or change another field.</source>
        <translation>Yeni gizli anahtarı girin veya başka bir alanı değiştirin.</translation>
    </message>
</context>
<context>
    <name>tekil::ui::setup::SetupPage</name>
    <message>
        <source>Business time zone: %1</source>
        <translation>İş günü saat dilimi: %1</translation>
    </message>
    <message>
        <source>Day close, Reports and Insights count days in it. Change it with “tekild day zone”.</source>
        <translation>Gün sonu, Raporlar ve Analizler günleri bu saat dilimine göre sayar. Değiştirmek için “tekild day zone” komutunu kullanın.</translation>
    </message>
    <message>
        <source>This request cannot be edited.</source>
        <translation>Bu talep düzenlenemiyor.</translation>
    </message>
    <message>
        <source>Enter the change again.</source>
        <translation>Değişikliği yeniden girin.</translation>
    </message>
    <message>
        <source>withdraw the earlier request</source>
        <translation>önceki talebi geri çekme</translation>
    </message>
    <message>
        <source>Merchant %1</source>
        <translation>İşyeri %1</translation>
    </message>
    <message>
        <source>Provider %1</source>
        <translation>Sağlayıcı %1</translation>
    </message>
    <message>
        <source>Health, open work and settings</source>
        <translation>Sağlık, açık işler ve ayarlar</translation>
    </message>
    <message>
        <source>name</source>
        <translation>ad</translation>
    </message>
    <message>
        <source>Operators and settings</source>
        <translation>Operatörler ve ayarlar</translation>
    </message>
    <message>
        <source>Nothing matches “%1”.</source>
        <translation>“%1” ile eşleşen kayıt yok.</translation>
    </message>
    <message>
        <source>Clear filter</source>
        <translation>Filtreyi temizle</translation>
    </message>
</context>
<context>
    <name>tekil::ui::transactions::DisputesPage</name>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Evidence due</source>
        <translation>Kanıt son tarihi</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Neden</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>Referans</translation>
    </message>
    <message>
        <source>Disputes come from provider events and settlement files. To enter one from an e-mail, open its payment and choose Record dispute.</source>
        <translation>İtirazlar sağlayıcı olaylarından ve mutabakat dosyalarından gelir. E-postayla gelen bir itiraz için ödemeyi açıp İtiraz kaydet&apos;i seçin.</translation>
    </message>
    <message>
        <source>No open disputes.</source>
        <translation>Açık itiraz yok.</translation>
    </message>
    <message>
        <source>No closed disputes.</source>
        <translation>Kapanmış itiraz yok.</translation>
    </message>
    <message>
        <source>No disputes yet.</source>
        <translation>Henüz itiraz yok.</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Açık</translation>
    </message>
    <message>
        <source>Closed</source>
        <translation>Kapalı</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Tümü</translation>
    </message>
    <message>
        <source>Disputes</source>
        <translation>İtirazlar</translation>
    </message>
    <message>
        <source>Assignee</source>
        <translation>Sorumlu</translation>
    </message>
    <message>
        <source>No items match.</source>
        <translation>Eşleşen iş yok.</translation>
    </message>
    <message>
        <source>Clear filter</source>
        <translation>Filtreyi temizle</translation>
    </message>
    <message>
        <source>field:value, for example merchant:shop or assignee:me</source>
        <translation>alan:değer, örneğin merchant:shop veya assignee:me</translation>
    </message>
</context>
<context>
    <name>tekil::ui::transactions::TransactionList</name>
    <message>
        <source>Today</source>
        <translation>Bugün</translation>
    </message>
    <message>
        <source>Completed yesterday</source>
        <translation>Dünün tamamlananları</translation>
    </message>
    <message>
        <source>Failed in the last 7 days</source>
        <translation>Son 7 günün başarısızları</translation>
    </message>
    <message>
        <source>Awaiting approval</source>
        <translation>Onay bekliyor</translation>
    </message>
    <message>
        <source>Unknown outcome</source>
        <translation>Sonucu belirsiz olanlar</translation>
    </message>
    <message>
        <source>Returned by the bank</source>
        <translation>Bankadan geri döndü</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Durum</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>Tutar</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>Oluşturma</translation>
    </message>
    <message>
        <source>Merchant</source>
        <translation>İşyeri</translation>
    </message>
    <message>
        <source>From account</source>
        <translation>Gönderen hesap</translation>
    </message>
    <message>
        <source>Idempotency key</source>
        <translation>Idempotency anahtarı</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>Referans</translation>
    </message>
    <message>
        <source>Destination</source>
        <translation>Alıcı hesap</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Sağlayıcı</translation>
    </message>
    <message>
        <source>Provider reference</source>
        <translation>Sağlayıcı referansı</translation>
    </message>
    <message>
        <source>To account</source>
        <translation>Alıcı hesap</translation>
    </message>
    <message>
        <source>Invoice</source>
        <translation>Fatura</translation>
    </message>
    <message>
        <source>Refunds</source>
        <translation>İadeler</translation>
    </message>
    <message>
        <source>Transfers</source>
        <translation>Virmanlar</translation>
    </message>
    <message>
        <source>Withdrawals</source>
        <translation>Para çekmeler</translation>
    </message>
    <message>
        <source>Nothing matches %1.</source>
        <translation>%1 ile eşleşen kayıt yok.</translation>
    </message>
    <message>
        <source>Press Esc to clear the filter.</source>
        <translation>Filtreyi temizlemek için Esc&apos;ye basın.</translation>
    </message>
    <message>
        <source>Clear filter</source>
        <translation>Filtreyi temizle</translation>
    </message>
    <message>
        <source>No refunds yet.</source>
        <translation>Henüz iade yok.</translation>
    </message>
    <message>
        <source>To request one, open its payment.</source>
        <translation>İade istemek için ödemesini açın.</translation>
    </message>
    <message>
        <source>No transfers yet.</source>
        <translation>Henüz virman yok.</translation>
    </message>
    <message>
        <source>Transfers appear here when a merchant moves money between its accounts.</source>
        <translation>Bir işyeri hesapları arasında para aktardığında virman burada görünür.</translation>
    </message>
    <message>
        <source>No withdrawals yet.</source>
        <translation>Henüz para çekme yok.</translation>
    </message>
    <message>
        <source>Withdrawals are off by default. An admin allows them for each merchant in Setup.</source>
        <translation>Para çekme varsayılan olarak kapalıdır. Yönetici, Tanımlar sayfasında her işyeri için ayrı açar.</translation>
    </message>
    <message>
        <source>field:value, for example state:failed or metadata.order:A-7</source>
        <translation>alan:değer, örneğin state:failed veya metadata.order:A-7</translation>
    </message>
</context>
</TS>
