using Interview.Web.Shared.Forms;

namespace Interview.Web.Library.Code;

/// <summary>Starts a timed exercise. Its room belongs to Interviews, which this area can't depend on.</summary>
internal interface ITimedExerciseStarter
{
    /// <summary>Starts an exercise, and returns its room.</summary>
    /// <param name="name">The exercise's name. Without one, the app picks an exercise.</param>
    Task<Result<NextPage>> StartExercise(HttpContext context, string? name, StartChoices choices);
}
