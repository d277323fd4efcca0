// Every write and every list through the generated client. Requests set only the members that they need.
using System.Runtime.CompilerServices;
using System.Text.Json;
using Tekil;

static class Checks
{
    public static async Task Run(TekilClient client)
    {
        var paid = await Pay(client);
        await PayInTwoSteps(client);
        await MoveMoney(client, paid);
        await Read(client, paid);
        Console.WriteLine("Every check passed.");
    }

    static void Check(bool holds, [CallerArgumentExpression(nameof(holds))] string condition = "")
    {
        if (!holds)
            throw new Exception(condition);
    }

    static async Task<T> Refusal<T>(Task call)
    {
        try { await call; }
        catch (ApiException<T> error) { return error.Result; }
        throw new Exception("the call was not refused");
    }

    static string NewKey() => Guid.CreateVersion7().ToString();

    static PaymentRequest Card(string invoice, string token = "tok_visa") =>
        new() { InvoiceId = invoice, Amount = "19.99", Currency = "TRY", PaymentMethod = new() { Token = token } };

    static T Convert<T>(object value) => JsonSerializer.SerializeToElement(value).Deserialize<T>();

    static async Task<Payment> Pay(TekilClient client)
    {
        var request = Card("A-1");
        request.Metadata = new() { ["order"] = "A 7" };
        var paid = await client.CreatePaymentAsync("paid", request, "wait=30");
        Check(paid is { Status: PaymentStatus.Completed, Amount: "19.99" } && paid.InvoiceId.ToString() == "A-1");
        Check((await client.CreatePaymentAsync("paid", request)).OperationId == paid.OperationId);
        var duplicate = await Refusal<Problem>(client.CreatePaymentAsync(NewKey(), request));
        Check(duplicate.Type == "/problems/duplicate-operation" && duplicate.OperationId == paid.OperationId);
        var declined = await Refusal<Payment>(client.CreatePaymentAsync(NewKey(), Card("A-2", "tok_declined"), "wait=30"));
        Check(declined is { Status: PaymentStatus.Failed, Retry: "new-key" });
        return paid;
    }

    static async Task PayInTwoSteps(TekilClient client)
    {
        var request = Card("B-1");
        request.Capture = PaymentRequestCapture.Manual;
        var held = await client.CreatePaymentAsync(NewKey(), request, "wait=30");
        Check(held is { Status: PaymentStatus.Authorized, CompletedAt: null });
        var captured = await client.CapturePaymentAsync(held.OperationId, NewKey(), "wait=30", new() { Amount = "5.00" });
        Check(captured.ChargedAmount == "5.00");

        var page = await client.CreatePaymentAsync(NewKey(), new() {
            InvoiceId = "B-2", Amount = "1.00", Currency = "TRY", Checkout = new() { ReturnUrl = "https://shop.example" } }, "wait=30");
        Check(page is { Status: PaymentStatus.AwaitingCustomer, RedirectUrl: not null });
        var canceled = await client.CancelPaymentAsync(page.OperationId, NewKey(), "wait=30", new());
        Check(canceled.CancellationReason == PaymentCancellationReason.Requested);
    }

    static async Task MoveMoney(TekilClient client, Payment paid)
    {
        Check((await client.CreateRefundAsync(paid.OperationId, NewKey(), new() { Amount = "0.99" }, "wait=30")).Amount == "0.99");
        Check((await client.CreateRefundAsync(paid.OperationId, NewKey(), new(), "wait=30")).Amount == "19.00");
        var wallet = await client.CreateAccountAsync(NewKey(), new() { Currency = "TRY" });
        var collection = (await client.ListBalancesAsync()).Balances.First();
        var transfer = await client.CreateTransferAsync(NewKey(), new() {
            Reference = "T", FromAccountId = collection.AccountId, ToAccountId = wallet.AccountId, Amount = "1.00", Currency = "TRY" });
        Check(transfer.Status == TransferStatus.Completed);
        var withdrawal = await client.CreateWithdrawalAsync(NewKey(), new() {
            Reference = "W", Amount = "1.00", Currency = "TRY", Destination = new() { Token = "ba_1" } }, "wait=30");
        Check(withdrawal.Status == WithdrawalStatus.Completed);
        Check((await client.ListEntriesAsync(wallet.AccountId)).Entries.Single().Amount == "1.00");
    }

    static async Task Read(TekilClient client, Payment paid)
    {
        var all = await client.FindPaymentAsync(createdFrom: DateTimeOffset.UnixEpoch);
        Check(all.Payments.Any(payment => payment.InvoiceId.ToString() == "45982")); // sent as a number
        var filter = new Dictionary<string, string> { ["metadata.order"] = "A 7" };
        Check((await client.FindPaymentAsync(metadata: filter)).Payments.Single().OperationId == paid.OperationId);
        Check(Convert<Payment>((await client.FindOperationAsync("paid")).Operations.Single().Data).RefundedAmount == "19.99");
        Check((await client.ListAllRefundsAsync()).Refunds.Count == 2 && (await client.ListDisputesAsync()).Disputes.Count == 0);
        Check((await client.ListTransfersAsync()).Transfers.Count == 1 && (await client.ListWithdrawalsAsync()).Withdrawals.Count == 1);
        Check((await client.GetPeriodReportAsync(paid.CreatedAt.AddDays(-1), paid.CreatedAt)).EndsAt > DateTimeOffset.UnixEpoch);

        using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(90));
        Event first;
        while ((first = (await client.ListEventsAsync(operationId: paid.OperationId)).Events.FirstOrDefault()) == null)
            await Task.Delay(50, patience.Token);
        Check(first.Type == "payment.completed" && Convert<Payment>(first.Data).Amount == "19.99");
        Check(Convert<PaymentEvent>(first).Type == PaymentEventType.Payment_completed);
    }
}
