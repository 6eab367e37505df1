using Interview.Web.Interviews.Speech;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging.Abstractions;

namespace Interview.Web.Tests.Interviews.Speech;

public sealed class SpeechEndpointTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("gpt-transcribe", "languages[]")]
    [InlineData("whisper-large-v3", "language")]
    public async Task Each_model_gets_the_language_field_that_it_documents(string model, string field)
    {
        await using var server = new AudioServer();
        using var endpoint = CreateEndpoint(server.Address, model);

        await endpoint.Transcribe([0], Cancel);

        Assert.Equal(field, Assert.Single(server.LastForm!, entry => entry.Value == "en").Key);
    }

    [Fact]
    public async Task Each_model_can_have_its_own_deployment_path()
    {
        await using var server = new AudioServer();
        using var endpoint = CreateEndpoint(server.Address + "/deployments/{model}?api-version=1", "stt");

        Assert.NotNull(await endpoint.Transcribe([0], Cancel));
    }

    private static SpeechClient CreateEndpoint(string url, string transcriptionModel)
    {
        using var configuration = new ConfigurationManager();
        configuration["Interviewer:SpeechEndpoint"] = url;
        configuration["Interviewer:TranscriptionModel"] = transcriptionModel;
        return new SpeechClient(SpeechSettings.Load(configuration), NullLogger<SpeechClient>.Instance);
    }
}
